package io.barnabas.metadata.image;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.quota.Quotas;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import io.barnabas.protocol.metadata.ProducerIdsRecord;
import io.barnabas.protocol.metadata.RemoveAccessControlEntryRecord;
import io.barnabas.protocol.metadata.RemoveDelegationTokenRecord;
import io.barnabas.protocol.metadata.RemoveTopicRecord;
import io.barnabas.protocol.metadata.RemoveUserScramCredentialRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.metadata.UnregisterBrokerRecord;
import io.barnabas.protocol.metadata.UnregisterControllerRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that lead from one image to another, so that who takes a snapshot learns what
 * has changed and need not begin anew.
 */
public final class ImageDifference {
  private final ClusterImage before;
  private final ClusterImage after;
  private final List<Message> records = new ArrayList<>();

  private ImageDifference(ClusterImage before, ClusterImage after) {
    this.before = before;
    this.after = after;
  }

  /** The delta from the first to the second; apply it up to the second's offset. */
  public static ImageDelta between(ClusterImage before, ClusterImage after) {
    ImageDelta delta = new ImageDelta(before);
    records(before, after).forEach(delta::replay);
    delta.replaceOthers(after.others());
    return delta;
  }

  /** The records that lead from the first to the second, but for those without effect. */
  public static List<Message> records(ClusterImage before, ClusterImage after) {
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
    return difference.records;
  }

  private void features() {
    for (String name : union(before.features().keySet(), after.features().keySet())) {
      short level = after.features().getOrDefault(name, (short) 0);
      if (level != before.features().getOrDefault(name, (short) 0)) {
        records.add(new FeatureLevelRecord().name(name).featureLevel(level));
      }
    }
  }

  private void brokers() {
    compare(
        ClusterImage::brokers,
        (id, gone) -> new UnregisterBrokerRecord().brokerId(id).brokerEpoch(gone.epoch()),
        (_, broker) -> broker.toRecord());
  }

  private void controllers() {
    before
        .controllers()
        .keySet()
        .forEach(id -> records.add(new UnregisterControllerRecord().controllerId(id)));
    after.controllers().values().forEach(records::add);
  }

  /** Those that are gone come first: their names may have been given again. */
  private void topics() {
    for (TopicImage topic : before.topics().all()) {
      if (after.topics().find(topic.id()) == null) {
        records.add(new RemoveTopicRecord().topicId(topic.id()));
      }
    }
    for (TopicImage topic : after.topics().all()) {
      TopicImage known = before.topics().find(topic.id());
      if (known == null) {
        records.add(new TopicRecord().name(topic.name()).topicId(topic.id()));
      }
      partitions(known, topic);
    }
  }

  private void partitions(@Nullable TopicImage known, TopicImage topic) {
    for (int number = 0; number < topic.partitions().size(); number++) {
      PartitionImage partition = topic.partitions().get(number);
      if (known == null || !partition.equals(known.partition(number))) {
        records.add(partition.toRecord(topic.id(), number));
      }
    }
  }

  private void configs() {
    for (ConfigResource resource :
        union(
            union(before.configs().keySet(), after.configs().keySet()),
            union(before.state().keySet(), after.state().keySet()))) {
      Map<String, String> old = isForgotten(resource) ? Map.of() : before.storedConfigs(resource);
      records.addAll(resource.changes(old, after.storedConfigs(resource)));
    }
  }

  /** A topic that is removed takes its configs with it. */
  private boolean isForgotten(ConfigResource resource) {
    TopicImage topic =
        resource.type() == ConfigResource.Type.TOPIC ? before.topics().find(resource.name()) : null;
    return topic != null && after.topics().find(topic.id()) == null;
  }

  private void acls() {
    compare(
        it -> it.acls().byId(),
        (id, _) -> new RemoveAccessControlEntryRecord().id(id),
        (id, acl) -> acl.toRecord(id));
  }

  private void users() {
    for (String name : union(before.users().byName().keySet(), after.users().byName().keySet())) {
      compare(
          it -> it.users().credentials(name),
          (id, _) -> new RemoveUserScramCredentialRecord().name(name).mechanism(id),
          (_, credential) -> credential);
    }
  }

  private void tokens() {
    compare(
        ClusterImage::tokens,
        (id, _) -> new RemoveDelegationTokenRecord().tokenId(id),
        (_, token) -> token.toRecord());
  }

  private void quotas() {
    for (QuotaEntity entity :
        union(before.quotas().byEntity().keySet(), after.quotas().byEntity().keySet())) {
      compare(
          it -> it.quotas().of(entity),
          (key, _) -> Quotas.record(entity, key).remove(true),
          (key, value) -> Quotas.record(entity, key).value(value));
    }
  }

  private void rest() {
    if (after.nextProducerId() != before.nextProducerId()) {
      records.add(new ProducerIdsRecord().brokerId(-1).nextProducerId(after.nextProducerId()));
    }
  }

  /** Removes the entries that are gone, then writes those that are new or have changed. */
  private <K, V> void compare(
      Function<ClusterImage, Map<K, V>> entries,
      BiFunction<K, V, Message> removal,
      BiFunction<K, V, Message> update) {
    Map<K, V> old = entries.apply(before);
    Map<K, V> current = entries.apply(after);
    old.entrySet().stream()
        .filter(it -> !current.containsKey(it.getKey()))
        .forEach(it -> records.add(removal.apply(it.getKey(), it.getValue())));
    current.entrySet().stream()
        .filter(it -> !it.getValue().equals(old.get(it.getKey())))
        .forEach(it -> records.add(update.apply(it.getKey(), it.getValue())));
  }

  private static <T> Set<T> union(Set<T> some, Set<T> others) {
    Set<T> all = new HashSet<>(some);
    all.addAll(others);
    return all;
  }
}
