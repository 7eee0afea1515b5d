package io.barnabas.simulator.mirror;

import io.barnabas.record.RecordBatch;
import io.barnabas.simulator.PartitionHistory;
import io.barnabas.simulator.Routes;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.batch.BatchFormat;
import io.barnabas.simulator.batch.Value;
import io.barnabas.simulator.cluster.ClusterClients;
import io.barnabas.simulator.cluster.SimulatedPartition;
import io.barnabas.simulator.cluster.StoredLog;
import io.barnabas.simulator.cluster.Writer;
import io.barnabas.simulator.compaction.KeyedWorkload;
import io.barnabas.simulator.group.GroupWorkload;
import io.barnabas.simulator.transaction.TransactionWorkload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The mixed simulation's clients during one term: from a promotion of their cluster to that of the
 * other.
 */
final class Applications {
  static final String SUBSCRIBED = "topic0";
  static final String GROWING = "growing";
  static final String LATE = "late";
  static final Set<String> PLAIN = Set.of(SUBSCRIBED, GROWING, LATE);

  /** A group without members, which moves with the applications. */
  static final String BOOKMARKS = "bookmarks";

  private static final Partition KEYED = new Partition(KeyedWorkload.TOPIC, 0);
  private static final int MAX_PAUSE_NS = 400_000_000;

  private final Scene scene;
  private final SiteClient home;
  private final int term;
  private final long producerId;
  private final ClusterClients clients;
  private final Map<Partition, PartitionHistory> histories = new LinkedHashMap<>();
  private final Map<Partition, Long> bookmarks = new LinkedHashMap<>();
  private final List<Writer> writers = new ArrayList<>();
  private final long firstKeyedOffset;
  private final KeyedWorkload keyed;
  private final TransactionWorkload transactions;
  private final GroupWorkload group;

  Applications(Scene scene, SiteClient home, int term, long producerId) {
    this.scene = scene;
    this.home = home;
    this.term = term;
    this.producerId = producerId;
    Routes routes = home.site().routes();
    clients = home.site().newClients();
    firstKeyedOffset = home.endOffset(KEYED);
    keyed = new KeyedWorkload(scene.world(), scene.watch(), routes, producerId, firstKeyedOffset);
    List<Long> ends =
        home.partitions().stream()
            .filter(it -> it.topic().equals(TransactionWorkload.TOPIC))
            .map(home::endOffset)
            .toList();
    transactions =
        new TransactionWorkload(
            scene.world(), scene.watch(), routes, false, transactionalIds(term), ends);
    group =
        new GroupWorkload(
            scene.world(),
            scene.watch(),
            routes,
            Objects.requireNonNull(home.site().image().topics().find(SUBSCRIBED)),
            groupWithMembers());
  }

  static List<String> transactionalIds(int term) {
    return List.of("first" + term, "second" + term);
  }

  String groupWithMembers() {
    return "group" + term;
  }

  List<String> groups() {
    return Stream.concat(
            Stream.of(BOOKMARKS, groupWithMembers()),
            transactionalIds(term).stream().map(TransactionWorkload::groupOf))
        .toList();
  }

  void start() {
    keyed.start();
    transactions.start();
    group.start();
    writeToNewPartitions();
    bookmark();
  }

  void writeToNewPartitions() {
    for (SimulatedPartition partition : home.site().partitions()) {
      if (PLAIN.contains(partition.topic())
          && histories.putIfAbsent(Partition.of(partition), partition.history()) == null) {
        writers.add(
            new Writer(
                clients,
                partition,
                100 * term + writers.size(),
                producerId,
                MAX_PAUSE_NS,
                _ -> {}));
        writers.getLast().start();
      }
    }
  }

  Partition anyPlainPartition() {
    return scene.chance().oneOf(List.copyOf(histories.keySet()));
  }

  /** Commits a partition's end, or rewinds. No late copy may have replaced the earlier commits. */
  void bookmark() {
    var found = home.offsets(BOOKMARKS, false);
    bookmarks.forEach(
        (partition, offset) -> {
          SiteClient.Committed committed = found.get(partition);
          if (committed == null || committed.offset() != offset) {
            throw new Violation(
                "The local commit of %d for %s on %s became %s"
                    .formatted(offset, partition, home, committed));
          }
        });
    Partition partition = anyPlainPartition();
    long end = home.endOffset(partition);
    long offset = scene.chance().chance(700) ? end : scene.chance().nextLong(end + 1);
    home.commit(BOOKMARKS, partition, offset);
    bookmarks.put(partition, offset);
  }

  /** Idempotent producers flush; the other clients fall silent, even within a transaction. */
  void stop() {
    clients.stop();
    keyed.calm();
    keyed.finish(scene.patience());
    scene
        .patience()
        .poll(
            () -> writers.stream().allMatch(Writer::isIdle), () -> "A batch is never acknowledged");
    transactions.setRunning(false);
    group.suspend();
  }

  /** Has the transactions go on to their end, and checks them on every replica. */
  void finishTransactions() {
    transactions.setRunning(true);
    transactions.calm();
    transactions.finish(scene.patience());
  }

  void finishGroup() {
    group.calm();
    group.finish(scene.patience());
  }

  /** After {@link #stop}: their own cluster must have all that it acknowledged. */
  void audit() {
    keyed.audit(home.read(KEYED, firstKeyedOffset).batches());
    for (Partition partition : histories.keySet()) {
      long start = home.startOffset(partition);
      requireAcknowledged(partition, home.read(partition, start), start, Long.MAX_VALUE);
    }
  }

  /** Each record that was acknowledged within a range must be at its offset, and only there. */
  void requireAcknowledged(Partition partition, StoredLog log, long startOffset, long endOffset) {
    PartitionHistory history = histories.get(partition);
    if (history == null) {
      return;
    }
    Map<Value, Long> offsets = new HashMap<>();
    for (RecordBatch batch : log.batches()) {
      if (!batch.isControl() && batch.recordCount() > 0) {
        long offset = batch.baseOffset();
        for (Value value : BatchFormat.decode(batch.bytes()).getFirst().values()) {
          if (offsets.put(value, offset++) != null) {
            throw new Violation("%s has %s twice".formatted(log.name(), value));
          }
        }
      }
    }
    for (long offset = startOffset; offset < Math.min(endOffset, history.promisedEnd()); offset++) {
      Value value = history.at(offset);
      if (value != null && offsets.getOrDefault(value, -1L) != offset) {
        throw new Violation("%s lacks %s, acknowledged at %d".formatted(log.name(), value, offset));
      }
    }
  }
}
