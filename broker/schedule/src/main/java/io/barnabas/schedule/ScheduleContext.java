package io.barnabas.schedule;

import io.barnabas.broker.peer.OtherBrokers;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** What all schedule partitions of a broker share. Thread-safe. */
record ScheduleContext(
    BrokerConfig config,
    Supplier<ClusterImage> image,
    List<Shard> shards,
    Function<Shard, Transport> transport,
    TrustedClock clock,
    StateMemory.Account memory,
    Refusals refusals) {

  OtherBrokers connect(Shard shard) {
    return new OtherBrokers(config, shards, transport.apply(shard), image);
  }

  /** Returns the record size limit, needed because delivery keeps several copies on the heap. */
  long maxRecordBytes() {
    return shards.getFirst().budget().largestItem(ResourceBudget.Share.DECOMPRESSION);
  }

  Map<String, String> configsOf(String topic) {
    return image.get().configs(ConfigResource.ofTopic(topic));
  }
}
