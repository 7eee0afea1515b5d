package io.barnabas.broker;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.metadata.session.Balancer;
import io.barnabas.metadata.session.Balancer.PartitionName;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the brokers' log directory usage for the balancer. Confined to the home shard. */
final class BrokerDisks {
  private static final Logger log = LoggerFactory.getLogger(BrokerDisks.class);

  private static final long REMEMBER_NS = TimeUnit.HOURS.toNanos(1);

  private final Shard home;
  private final OtherBrokers brokers;
  private final Supplier<ClusterImage> image;
  private Map<PartitionName, Measured> tiered = Map.of();
  private boolean hasWarned;

  /** A tiered partition's size, and where its replicas were then. */
  private record Measured(long sizeBytes, Set<Integer> replicas, long atNs) {}

  BrokerDisks(Shard home, OtherBrokers brokers, Supplier<ClusterImage> image) {
    this.home = home;
    this.brokers = brokers;
    this.image = image;
  }

  /**
   * Returns no sizes unless all brokers respond. A dedicated controller may be unable to reach the
   * brokers.
   */
  CompletionStage<Balancer.Disks> measure() {
    Balancer.Disks disks = new Balancer.Disks(new HashMap<>(), new HashMap<>());
    Map<PartitionName, Map<Integer, Long>> replicas = new HashMap<>();
    return Stages.all(
            image.get().brokers().values().stream()
                .filter(BrokerRegistration::isInService)
                .toList(),
            it -> ask(it.id(), disks, replicas))
        .thenRun(() -> addGrowth(disks, replicas))
        .handle(
            outcome(
                (_, failure) -> {
                  brokers.close();
                  if (failure != null && !hasWarned) {
                    log.warn(
                        "The balancer counts replicas, not bytes: DescribeLogDirs failed at the inter-broker listener: {}",
                        failure.getMessage());
                  }
                  hasWarned = failure != null;
                  return failure == null ? disks : new Balancer.Disks(Map.of(), Map.of());
                }));
  }

  /**
   * A moved replica of a tiered partition starts almost empty, and then grows to its former size.
   * Without that growth, a new broker would never seem to have its share, or to be full.
   */
  private void addGrowth(Balancer.Disks disks, Map<PartitionName, Map<Integer, Long>> replicas) {
    long nowNs = home.clock().monotonicNs();
    Map<PartitionName, Measured> before = tiered;
    tiered = new HashMap<>();
    replicas.forEach(
        (name, sizes) -> {
          var now =
              new Measured(Collections.max(sizes.values()), Set.copyOf(sizes.keySet()), nowNs);
          Measured then = before.getOrDefault(name, now);
          boolean hasMoved =
              !then.replicas().equals(now.replicas()) && nowNs - then.atNs() < REMEMBER_NS;
          Measured full = hasMoved && then.sizeBytes() > now.sizeBytes() ? then : now;
          tiered.put(name, full);
          disks.sizeBytes().put(name, full.sizeBytes());
          sizes.forEach(
              (broker, bytes) ->
                  disks
                      .roomBytes()
                      .computeIfPresent(broker, (_, room) -> room - (full.sizeBytes() - bytes)));
        });
  }

  private CompletionStage<Void> ask(
      int broker, Balancer.Disks disks, Map<PartitionName, Map<Integer, Long>> replicas) {
    return brokers
        .ask(home, broker, new DescribeLogDirsRequest().topics(null), DescribeLogDirsResponse.class)
        .thenAccept(
            response -> {
              ErrorCode error = ErrorCode.forCode(response.errorCode());
              if (error != ErrorCode.NONE) {
                throw new RefusedException(
                    ErrorCode.BROKER_NOT_AVAILABLE,
                    "Broker " + broker + " responded with " + error);
              }
              response.results().forEach(directory -> add(broker, directory, disks, replicas));
            });
  }

  /**
   * @param replicas gets the size of each replica of a tiered partition
   */
  private void add(
      int broker,
      DescribeLogDirsResult directory,
      Balancer.Disks disks,
      Map<PartitionName, Map<Integer, Long>> replicas) {
    for (var topic : directory.topics()) {
      boolean isTiered =
          Tiering.isEnabled(image.get().configs(ConfigResource.ofTopic(topic.name())));
      for (var it : topic.partitions()) {
        var name = new PartitionName(topic.name(), it.partitionIndex());
        disks.sizeBytes().merge(name, it.partitionSize(), Math::max);
        if (isTiered) {
          replicas
              .computeIfAbsent(name, _ -> new HashMap<>())
              .merge(broker, it.partitionSize(), Math::max);
        }
      }
    }
    if (directory.usableBytes() >= 0 && !directory.isCordoned()) {
      DiskSpace space = new DiskSpace(directory.totalBytes(), directory.usableBytes());
      disks.roomBytes().merge(broker, DiskReserve.DEFAULT.allowed(space), DiskReserve::sum);
    }
  }
}
