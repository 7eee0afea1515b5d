package io.barnabas.broker;

import static io.barnabas.environment.task.Stages.outcome;

import io.barnabas.broker.cluster.OtherBrokers;
import io.barnabas.broker.storage.DiskReserve;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.log.directory.DiskSpace;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.session.Balancer;
import io.barnabas.metadata.session.Balancer.PartitionName;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeLogDirsRequest;
import io.barnabas.protocol.message.DescribeLogDirsResponse;
import io.barnabas.protocol.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the brokers' log directory usage for the balancer. Confined to the home shard. */
final class BrokerDisks {
  private static final Logger log = LoggerFactory.getLogger(BrokerDisks.class);

  private final Shard home;
  private final OtherBrokers brokers;
  private final Supplier<ClusterImage> image;
  private boolean hasWarned;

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
    return Stages.all(
            image.get().brokers().values().stream()
                .filter(BrokerRegistration::isInService)
                .toList(),
            it -> ask(it.id(), disks))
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

  private CompletionStage<Void> ask(int broker, Balancer.Disks disks) {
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
              response.results().forEach(directory -> add(broker, directory, disks));
            });
  }

  private static void add(int broker, DescribeLogDirsResult directory, Balancer.Disks disks) {
    for (var topic : directory.topics()) {
      for (var it : topic.partitions()) {
        disks
            .sizeBytes()
            .merge(
                new PartitionName(topic.name(), it.partitionIndex()),
                it.partitionSize(),
                Math::max);
      }
    }
    if (directory.usableBytes() >= 0 && !directory.isCordoned()) {
      DiskSpace space = new DiskSpace(directory.totalBytes(), directory.usableBytes());
      disks.roomBytes().merge(broker, DiskReserve.DEFAULT.allowed(space), DiskReserve::sum);
    }
  }
}
