package io.barnabas.simulator.transaction;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.protocol.message.OffsetFetchRequest;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestGroup;
import io.barnabas.protocol.message.OffsetFetchRequest.OffsetFetchRequestTopics;
import io.barnabas.protocol.message.OffsetFetchResponse;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponseGroup;
import io.barnabas.protocol.message.OffsetFetchResponse.OffsetFetchResponsePartitions;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Compares a group's committed offset with the transactions of its producer, each of which commits
 * its own number.
 */
final class OffsetCheck {
  private static final int VERSION = 8;
  private static final int MAX_PAUSE_MS = 50;

  private final TransactionWorld world;
  private final String transactionalId;
  private final SeededRandomness chance;
  private @Nullable WireClient client;
  private boolean complete;
  private boolean waiting;

  OffsetCheck(TransactionWorld world, String transactionalId) {
    this.world = world;
    this.transactionalId = transactionalId;
    this.chance = world.newChance();
  }

  boolean isComplete() {
    return complete;
  }

  boolean isWaiting() {
    return waiting;
  }

  /** When all is read: the offset must be that of the newest transaction that was seen. */
  void start() {
    fetch(
        offset -> {
          long expected = world.history().newestSeen(transactionalId);
          if (offset != expected) {
            throw new Violation(
                "The group of %s has the offset %d, but its records say %d"
                    .formatted(transactionalId, offset, expected));
          }
          complete = true;
        });
  }

  /** Between transactions: the offset must not be older than a commit, nor an aborted one. */
  void requireAtLeast(long committed, Runnable then) {
    fetch(
        offset -> {
          if (offset < committed || (offset >= 0 && !world.history().mayBeCommitted(offset))) {
            throw new Violation(
                "The group of %s has the offset %d, but committed %d"
                    .formatted(transactionalId, offset, committed));
          }
          then.run();
        });
  }

  private void fetch(LongConsumer onStable) {
    waiting = true;
    String groupId = Requests.group(transactionalId);
    if (client == null) {
      client = world.newClient(routes -> routes.coordinator(InternalTopics.OFFSETS, groupId));
    }
    OffsetFetchRequestGroup group =
        new OffsetFetchRequestGroup()
            .groupId(groupId)
            .topics(
                List.of(
                    new OffsetFetchRequestTopics()
                        .name(TransactionWorld.TOPIC)
                        .partitionIndexes(List.of(0))));
    client.ask(
        VERSION,
        new OffsetFetchRequest().groups(List.of(group)).requireStable(true),
        OffsetFetchResponse.class,
        answer -> onFetched(answer.groups().getFirst(), onStable),
        () -> again(onStable));
  }

  private void again(LongConsumer onStable) {
    world.later(chance, MAX_PAUSE_MS, () -> fetch(onStable));
  }

  private void onFetched(OffsetFetchResponseGroup group, LongConsumer onStable) {
    if (world.isCluster() && Answers.of(group.errorCode(), group) == Answers.TRY_AGAIN) {
      again(onStable);
      return;
    }
    if (group.errorCode() != 0) {
      throw new Violation("Offsets can't be fetched: " + group);
    }
    OffsetFetchResponsePartitions found = group.topics().getFirst().partitions().getFirst();
    switch (WireClient.errorOf(found.errorCode())) {
      case UNSTABLE_OFFSET_COMMIT -> again(onStable);
      case NONE -> {
        waiting = false;
        onStable.accept(found.committedOffset());
      }
      default -> throw new Violation("Offsets can't be fetched: " + group);
    }
  }
}
