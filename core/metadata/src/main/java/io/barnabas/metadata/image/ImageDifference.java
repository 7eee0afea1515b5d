package io.barnabas.metadata.image;

import io.barnabas.metadata.quota.QuotaEntity;
import io.barnabas.metadata.quota.Quotas;
import io.barnabas.metadata.token.DelegationToken;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RemoveAccessControlEntryRecord;
import io.barnabas.protocol.metadata.RemoveDelegationTokenRecord;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import io.barnabas.protocol.metadata.RemoveUserScramCredentialRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.metadata.UnregisterBrokerRecord;
import io.barnabas.protocol.metadata.UnregisterControllerRecord;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that lead from one image to another, so that who takes a snapshot learns what
 * has changed and need not begin anew.
 */
public final class ImageDifference {
  private final ClusterImage before;
  private final ClusterImage after;
  private final ImageDelta delta;

  private ImageDifference(ClusterImage before, ClusterImage after) {
    this.before = before;
    this.after = after;
    this.delta = new ImageDelta(before);
  }

  /** The delta from the first to the second; apply it up to the second's offset. */
  public static ImageDelta between(ClusterImage before, ClusterImage after) {
    ImageDifference difference = new ImageDifference(before, after);
    difference.features();
    difference.brokers();
    difference.controllers();
    difference.topics();
    difference.configs();
    difference.acls();
    difference.users();
    difference.tokens();
    difference.quotas();
    difference.rest();
    return difference.delta;
  }

  private void features() {
    for (String name : union(before.features().keySet(), after.features().keySet())) {
      short level = after.features().getOrDefault(name, (short) 0);
      if (level != before.features().getOrDefault(name, (short) 0)) {
        delta.replay(new FeatureLevelRecord().name(name).featureLevel(level));
      }
    }
  }

  private void brokers() {
    for (BrokerRegistration broker : before.brokers().values()) {
      if (!after.brokers().containsKey(broker.id())) {
        delta.replay(
            new UnregisterBrokerRecord().brokerId(broker.id()).brokerEpoch(broker.epoch()));
      }
    }
    for (BrokerRegistration broker : after.brokers().values()) {
      if (!broker.equals(before.brokers().get(broker.id()))) {
        delta.replay(broker.toRecord());
      }
    }
  }

  private void controllers() {
    before
        .controllers()
        .keySet()
        .forEach(id -> delta.replay(new UnregisterControllerRecord().controllerId(id)));
    after.controllers().values().forEach(delta::replay);
  }

  /** Those that are gone come first: their names may have been given again. */
  private void topics() {
    for (TopicImage topic : before.topics().all()) {
      if (after.topics().find(topic.id()) == null) {
        delta.replay(new RemoveTopicRecord().topicId(topic.id()));
      }
    }
    for (TopicImage topic : after.topics().all()) {
      TopicImage known = before.topics().find(topic.id());
      if (known == null) {
        delta.replay(new TopicRecord().name(topic.name()).topicId(topic.id()));
      }
      partitions(known, topic);
    }
  }

  private void partitions(@Nullable TopicImage known, TopicImage topic) {
    for (int number = 0; number < topic.partitions().size(); number++) {
      PartitionImage partition = topic.partitions().get(number);
      if (known == null || !partition.equals(known.partition(number))) {
        delta.replay(partition.toRecord(topic.id(), number));
      }
    }
  }

  private void configs() {
    for (ConfigResource resource : union(before.configs().keySet(), after.configs().keySet())) {
      Map<String, String> old = isForgotten(resource) ? Map.of() : before.configs(resource);
      Map<String, String> current = after.configs(resource);
      for (String name : new TreeSet<>(union(old.keySet(), current.keySet()))) {
        String value = current.get(name);
        if (value == null || !value.equals(old.get(name))) {
          delta.replay(
              new ConfigRecord()
                  .resourceType(resource.type().id())
                  .resourceName(resource.name())
                  .name(name)
                  .value(value));
        }
      }
    }
  }

  /** A topic that is removed takes its configs with it. */
  private boolean isForgotten(ConfigResource resource) {
    TopicImage topic =
        resource.type() == ConfigResource.Type.TOPIC ? before.topics().find(resource.name()) : null;
    return topic != null && after.topics().find(topic.id()) == null;
  }

  private void acls() {
    before.acls().byId().keySet().stream()
        .filter(id -> !after.acls().byId().containsKey(id))
        .forEach(id -> delta.replay(new RemoveAccessControlEntryRecord().id(id)));
    after
        .acls()
        .byId()
        .forEach(
            (id, acl) -> {
              if (!acl.equals(before.acls().byId().get(id))) {
                delta.replay(acl.toRecord(id));
              }
            });
  }

  private void users() {
    before
        .users()
        .forEachRecord(
            known -> {
              if (!after.users().credentials(known.name()).containsKey(known.mechanism())) {
                delta.replay(
                    new RemoveUserScramCredentialRecord()
                        .name(known.name())
                        .mechanism(known.mechanism()));
              }
            });
    after
        .users()
        .forEachRecord(
            current -> {
              if (!current.equals(
                  before.users().credentials(current.name()).get(current.mechanism()))) {
                delta.replay(current);
              }
            });
  }

  private void tokens() {
    for (String id : union(before.tokens().keySet(), after.tokens().keySet())) {
      DelegationToken token = after.tokens().get(id);
      if (token == null) {
        delta.replay(new RemoveDelegationTokenRecord().tokenId(id));
      } else if (!token.equals(before.tokens().get(id))) {
        delta.replay(token.toRecord());
      }
    }
  }

  private void quotas() {
    Quotas old = before.quotas();
    Quotas current = after.quotas();
    for (QuotaEntity entity : union(old.byEntity().keySet(), current.byEntity().keySet())) {
      for (String key :
          new TreeSet<>(union(old.of(entity).keySet(), current.of(entity).keySet()))) {
        Double value = current.of(entity).get(key);
        if (value == null) {
          delta.replay(Quotas.record(entity, key).remove(true));
        } else if (!value.equals(old.of(entity).get(key))) {
          delta.replay(Quotas.record(entity, key).value(value));
        }
      }
    }
  }

  private void rest() {
    if (after.nextProducerId() != before.nextProducerId()) {
      delta.replay(new ProducerIdsRecord().brokerId(-1).nextProducerId(after.nextProducerId()));
    }
    delta.replaceOthers(after.others());
  }

  private static <T> Set<T> union(Set<T> some, Set<T> others) {
    Set<T> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
