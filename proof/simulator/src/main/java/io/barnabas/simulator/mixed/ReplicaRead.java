package io.barnabas.simulator.mixed;

import io.barnabas.protocol.channel.Fetches;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.StoredLog;
import java.util.ArrayList;
import java.util.List;

/** Fetches from one replica until it reaches an end offset. Several reads can run concurrently. */
final class ReplicaRead {
  private static final int RETRY_MS = 100;

  private final Scene scene;
  private final SiteClient cluster;
  private final Partition partition;
  private final long endOffset;
  private final boolean committed;
  private final WireClient client;
  private final StoredLog log;
  private long offset;
  private short errorCode;
  private boolean isDone;

  /**
   * @param replica an index into the replica assignment, which may change during the read
   */
  ReplicaRead(
      Scene scene,
      SiteClient cluster,
      Partition partition,
      int replica,
      long endOffset,
      boolean committed) {
    this.scene = scene;
    this.cluster = cluster;
    this.partition = partition;
    this.endOffset = endOffset;
    this.committed = committed;
    log =
        new StoredLog(
            "%s on replica %d of %s".formatted(partition, replica, cluster), new ArrayList<>());
    client =
        new WireClient(
            scene.world(),
            scene.watch(),
            () -> {
              List<Integer> ports = cluster.replicas(partition);
              return ports.get(replica % ports.size());
            });
  }

  ReplicaRead from(long firstOffset) {
    offset = firstOffset;
    fetch();
    return this;
  }

  StoredLog await() {
    scene.patience().waitFor(() -> isDone, Scene.LIMIT_NS);
    if (!isDone) {
      throw new Violation(
          "%s hangs at %d of %d: %s"
              .formatted(log.name(), offset, endOffset, WireClient.errorOf(errorCode)));
    }
    client.drop();
    return log;
  }

  private void fetch() {
    var wanted =
        Fetches.at(partition.index(), offset, 1 << 20)
            .currentLeaderEpoch(cluster.leaderEpoch(partition));
    client.ask(
        12,
        Fetches.of(Uuid.ZERO, partition.topic(), wanted).isolationLevel((byte) (committed ? 1 : 0)),
        FetchResponse.class,
        response -> onFetched(response.responses().getFirst().partitions().getFirst()),
        this::retry);
  }

  private void onFetched(FetchResponse.PartitionData data) {
    errorCode = data.errorCode();
    if (errorCode != 0) {
      retry();
      return;
    }
    long asked = offset;
    offset = log.addFetched(asked, data);
    if (offset >= endOffset && (committed || offset == asked || offset >= data.highWatermark())) {
      isDone = true;
    } else if (offset == asked) {
      retry();
    } else {
      fetch();
    }
  }

  private void retry() {
    scene.later(RETRY_MS, this::fetch);
  }
}
