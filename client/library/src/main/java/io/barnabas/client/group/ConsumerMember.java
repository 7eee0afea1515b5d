package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Retries;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A member of a group of the consumer protocol (KIP-848): heartbeats bring what it is to own, it
 * changes to that in its own time, and tells so in the next heartbeat. Nobody waits for the others.
 * One shard.
 */
final class ConsumerMember implements GroupMember {
  private final Shard shard;
  private final GroupConfig config;
  private final Coordinator coordinator;
  private final GroupReader reader;
  private final Retries retries;
  private final AssignedTopics topics;
  private final ConsumerHeartbeats heartbeats;
  private final String memberId;
  private final Task heartbeat;

  private int epoch = ConsumerHeartbeats.JOIN_EPOCH;
  private int intervalMs;
  private int failures;
  private int lives;
  private boolean isBeating;
  private boolean mustBeat;
  private boolean isChanging;
  private boolean isLosing;
  private boolean hasEnded;

  /** What the group may count on: partitions that are being given up are still among them. */
  private Set<TopicPartition> owned = Set.of();

  private @Nullable List<ConsumerGroupHeartbeatResponse.TopicPartitions> target;

  ConsumerMember(
      Shard shard,
      Brokers brokers,
      Retries retries,
      GroupConfig config,
      Subscription subscription,
      GroupReader reader) {
    this.shard = shard;
    this.retries = retries;
    this.config = config;
    this.reader = reader;
    this.coordinator =
        new Coordinator(
            brokers, brokers.connections().fresh(), Coordinator.Kind.GROUP, config.groupId());
    this.topics = new AssignedTopics(brokers);
    this.memberId = shard.randomness().nextUuid().toString();
    this.heartbeats = new ConsumerHeartbeats(config, subscription, topics::withIds, memberId);
    this.intervalMs = config.timing().heartbeatIntervalMs();
    this.heartbeat = new Tasks(shard).timer("group heartbeat", this::beat);
  }

  @Override
  public void join() {
    beat();
  }

  private void beat() {
    mustBeat = isBeating;
    if (hasEnded || isBeating || isLosing) {
      return;
    }
    long idleMs = TimeUnit.NANOSECONDS.toMillis(shard.clock().monotonicNs() - reader.lastPollNs());
    if (epoch != ConsumerHeartbeats.JOIN_EPOCH && idleMs >= config.timing().maxPollIntervalMs()) {
      Stages.watch(sendLast(config.instanceId() != null));
      loseAll();
      return;
    }
    isBeating = true;
    int life = lives;
    Stages.whenDone(
        Stages.attempt(() -> send(heartbeats.next(epoch, owned))),
        (response, failure) -> {
          isBeating = false;
          if (life == lives && !hasEnded) {
            if (failure == null) {
              accept(response);
            } else {
              onFailure(ClientException.of(failure));
            }
          }
          if (mustBeat) {
            beat();
          }
        });
  }

  private CompletionStage<ConsumerGroupHeartbeatResponse> send(
      ConsumerGroupHeartbeatRequest request) {
    return coordinator.askChecked(
        request, ConsumerGroupHeartbeatResponse.class, ConsumerGroupHeartbeatResponse::errorCode);
  }

  private void accept(ConsumerGroupHeartbeatResponse response) {
    failures = 0;
    epoch = response.memberEpoch();
    intervalMs = response.heartbeatIntervalMs();
    heartbeat.runIn(intervalMs);
    ConsumerGroupHeartbeatResponse.Assignment assignment = response.assignment();
    if (assignment != null) {
      target = assignment.topicPartitions();
    }
    reconcile();
  }

  private void onFailure(ClientException failure) {
    heartbeats.tellAllAgain();
    if (failure instanceof ServerErrorException refused) {
      switch (refused.code()) {
        case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH, GROUP_ID_NOT_FOUND -> {
          loseAll();
          return;
        }
        default -> {}
      }
    }
    if (failure.isRetriable()) {
      heartbeat.runIn(Math.min(retries.pauseMs(++failures), intervalMs));
    } else {
      hasEnded = true;
      Stages.watch(reader.lose(reader.owned()));
      reader.refused(failure);
    }
  }

  /** The group goes on without this member, which begins anew when its reader has stopped. */
  private void loseAll() {
    int life = ++lives;
    isLosing = true;
    epoch = ConsumerHeartbeats.JOIN_EPOCH;
    target = null;
    owned = Set.of();
    isChanging = false;
    Stages.whenDone(
        reader.lose(reader.owned()),
        (ignored, ignored2) -> {
          if (!hasEnded && life == lives) {
            isLosing = false;
            heartbeat.runIn(0);
          }
        });
  }

  /** Changes to what is to be. Telling that it is done may at once bring the next step. */
  private void reconcile() {
    List<ConsumerGroupHeartbeatResponse.TopicPartitions> goal = target;
    if (isChanging || goal == null) {
      return;
    }
    isChanging = true;
    target = null;
    int life = lives;
    Stages.whenDone(
        topics.named(goal),
        (wanted, failure) -> {
          if (hasEnded || life != lives) {
            return;
          }
          if (failure == null) {
            change(wanted);
          } else {
            isChanging = false;
            target = target == null ? goal : target;
          }
        });
  }

  private void change(Set<TopicPartition> wanted) {
    PartitionChange change = PartitionChange.between(reader.owned(), wanted);
    int life = lives;
    Stages.whenDone(
        reader.giveUp(change.givenUp()),
        (ignored, ignored2) -> {
          if (!hasEnded && life == lives) {
            reader.take(change.taken());
            owned = new TreeSet<>(reader.owned());
            isChanging = false;
            if (heartbeats.isNews(owned)) {
              heartbeat.runIn(0);
            }
            reconcile();
          }
        });
  }

  @Override
  public Committer committer() {
    return new Committer(memberId, epoch, config.instanceId());
  }

  @Override
  public CompletionStage<Void> leave() {
    return leave(config.instanceId() != null);
  }

  @Override
  public CompletionStage<Void> leave(boolean keepsPartitions) {
    hasEnded = true;
    heartbeat.cancel();
    CompletionStage<Void> left =
        (epoch == ConsumerHeartbeats.JOIN_EPOCH && !isBeating)
                || (keepsPartitions && config.instanceId() == null)
            ? CompletableFuture.completedStage(null)
            : sendLast(keepsPartitions);
    return left.whenComplete((ignored, ignored2) -> coordinator.close());
  }

  /** If it does not arrive, the group finds out by itself when the session is over. */
  private CompletionStage<Void> sendLast(boolean keepsPartitions) {
    return send(heartbeats.last(keepsPartitions)).handle((ignored, ignored2) -> null);
  }
}
