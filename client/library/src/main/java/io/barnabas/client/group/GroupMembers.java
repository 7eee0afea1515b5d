package io.barnabas.client.group;

import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.environment.Shard;

/**
 * Makes members of groups, in the protocol that is configured.
 *
 * <p>Internal: applications have no use for it.
 */
public final class GroupMembers {
  private GroupMembers() {}

  /**
   * A member to be, which is to join next.
   *
   * @param autoCreate whether topics that are not there may be created by the broker
   */
  public static GroupMember create(
      Shard shard,
      Brokers brokers,
      Retries retries,
      GroupConfig config,
      Subscription subscription,
      boolean autoCreate,
      GroupReader reader) {
    return switch (config.protocol()) {
      case CLASSIC ->
          new ClassicMember(
              shard,
              brokers,
              retries,
              config,
              new TopicCounts(brokers, subscription, autoCreate),
              reader);
      case CONSUMER -> new ConsumerMember(shard, brokers, retries, config, subscription, reader);
    };
  }
}
