package io.barnabas.client.consume;

import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.group.GroupConfig;
import io.barnabas.client.group.assignor.Assignor;
import io.barnabas.environment.Shard;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The components of a consumer.
 *
 * @param group null without a {@code group.id}
 */
record ConsumerParts(
    Cluster cluster, ConsumerConfig config, @Nullable GroupConfig group, Reader reader) {
  private static final String POLL_INTERVAL = "max.poll.interval.ms";

  /**
   * Unless {@code max.poll.interval.ms} is set, a slow member stays in the group until it delays a
   * rebalance.
   */
  static ConsumerParts of(Cluster cluster, ClientProperties settings) {
    int handoverMs =
        settings.number("rebalance.timeout.ms", settings.number("session.timeout.ms", 45_000));
    return of(
        cluster,
        ClientProperties.of(POLL_INTERVAL, Integer.toString(handoverMs))
            .overriddenBy(settings.values()),
        settings.values().containsKey(POLL_INTERVAL) ? Reader.Mode.STRICT : Reader.Mode.PATIENT,
        List.of());
  }

  /**
   * @param assignors if empty, the assignors named in the settings are used
   */
  static ConsumerParts of(
      Cluster cluster, ClientProperties settings, Reader.Mode mode, List<Assignor> assignors) {
    cluster.brokers().connections().configure(settings);
    ConsumerConfig config = ConsumerConfig.from(settings);
    Shard shard = cluster.loop().shard();
    Topics topics =
        new Topics(
            shard,
            cluster.brokers(),
            cluster.retries(),
            config.autoCreateTopics(),
            config.metadataMaxAgeMs());
    Reader reader = new Reader(shard, cluster.brokers(), topics, cluster.retries(), config, mode);
    if (settings.text("group.id", "").isEmpty()) {
      return new ConsumerParts(cluster, config, null, reader);
    }
    GroupConfig group = GroupConfig.from(settings);
    cluster.loop().tell(() -> reader.enter(group, null));
    return new ConsumerParts(
        cluster, config, assignors.isEmpty() ? group : group.with(assignors), reader);
  }
}
