package io.barnabas.registry.store;

import static io.barnabas.registry.store.SchemasPartition.PARTITION;
import static io.barnabas.registry.store.SchemasPartition.TOPIC;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.OffsetLookup;
import io.barnabas.client.admin.OffsetSpec;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.config.acl.SchemasClaim;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.registry.store.SchemasPartition.Route;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates {@code _schemas}, and maintains its configs and replicas so that no schema is lost. */
final class SchemasTopic {
  private static final Logger log = LoggerFactory.getLogger(SchemasTopic.class);

  /** Without these configs, retention or an unclean election could lose assigned ids. */
  private static final Map<String, String> REQUIRED =
      Map.of("cleanup.policy", "compact", "unclean.leader.election.enable", "false");

  private static final String MIN_ISR = "min.insync.replicas";

  /** Leaves room for the largest schema after JSON escaping. */
  private static final int MAX_BATCH_BYTES = 3 << 20;

  private final Cluster cluster;
  private final int wantedReplicas;

  /**
   * Brokers that must not get a replica, because they were present when an operator reduced the
   * topic's replicas.
   */
  private final Set<Integer> declined = new HashSet<>();

  private int seenReplicas;
  private Uuid reviewed = Uuid.ZERO;
  private Deadline nextReview = Deadline.inMs(0);

  SchemasTopic(Cluster cluster, int wantedReplicas) {
    this.cluster = cluster;
    this.wantedReplicas = wantedReplicas;
  }

  /**
   * Creates the topic on the brokers that are up. {@link #grow} adds replicas on brokers that start
   * later.
   */
  void create() {
    cluster.refresh();
    int replicas = Math.clamp(cluster.view().nodes().size(), 1, wantedReplicas);
    Map<String, String> configs = new HashMap<>(REQUIRED);
    configs.put("max.message.bytes", Integer.toString(MAX_BATCH_BYTES));
    if (wantedReplicas >= 3) {
      configs.put(MIN_ISR, "2");
    }
    new TopicAdmin(cluster)
        .createIfAbsent(new NewTopic(TOPIC, 1, (short) replicas, List.of(), configs));
  }

  void claim() {
    new AclAdmin(cluster).create(List.of(SchemasClaim.ACL.toCreation()));
    log.info("From now on, a write to {} needs an ACL that names this topic", TOPIC);
  }

  /** Further partitions do no harm while they are empty, as in a topic that was auto-created. */
  void requireOnePartitionInUse(Route route) {
    if (route.topic().partitions().size() == 1) {
      return;
    }
    Map<TopicPartition, OffsetSpec> others = new HashMap<>();
    for (int index = 1; index < route.topic().partitions().size(); index++) {
      others.put(new TopicPartition(TOPIC, index), OffsetSpec.LATEST);
    }
    if (new OffsetLookup(cluster)
        .find(others, false).values().stream().anyMatch(end -> end.offset() > 0)) {
      throw RegistryError.STORE_ERROR.because(
          TOPIC + " has records outside partition 0; copy it into a topic of one partition");
    }
  }

  /** Checks the replicas on every call, and the configs once a minute. Not thread-safe. */
  void review(Route route, boolean mayChange) {
    if (nextReview.hasPassed() || !route.topic().id().equals(reviewed)) {
      if (mayChange) {
        repairConfigs();
      } else {
        warnOfRetention();
      }
      reviewed = route.topic().id();
      nextReview = Deadline.inMs(60_000);
    }
    if (mayChange) {
      grow(route);
    }
  }

  /**
   * Corrects configs that could lose records. A {@code min.insync.replicas} set on the topic itself
   * is left alone.
   */
  private void repairConfigs() {
    ConfigAdmin admin = new ConfigAdmin(cluster);
    List<ConfigChange> changes = new ArrayList<>();
    for (ConfigEntry entry : admin.describe(ConfigResource.topic(TOPIC))) {
      String wanted = lacksMinIsr(entry) ? "2" : REQUIRED.get(entry.name());
      if (wanted != null && !wanted.equals(entry.value())) {
        log.warn("Changing {} of {} from {} to {}", entry.name(), TOPIC, entry.value(), wanted);
        changes.add(ConfigChange.set(entry.name(), wanted));
      }
    }
    if (!changes.isEmpty()) {
      admin.alter(ConfigResource.topic(TOPIC), changes);
    }
  }

  private boolean lacksMinIsr(ConfigEntry entry) {
    return wantedReplicas >= 3
        && entry.name().equals(MIN_ISR)
        && "1".equals(entry.value())
        && entry.source() != ConfigSource.DYNAMIC_TOPIC_CONFIG;
  }

  /** Used instead of {@link #repairConfigs} when the registry is read-only. */
  private void warnOfRetention() {
    new ConfigAdmin(cluster)
        .describe(ConfigResource.topic(TOPIC)).stream()
            .filter(it -> it.name().equals("cleanup.policy") && !"compact".equals(it.value()))
            .forEach(
                it ->
                    log.warn(
                        "{} has cleanup.policy={}: retention will delete schemas. Set it to compact",
                        TOPIC,
                        it.value()));
  }

  /** Adds replicas as brokers join, as the controller does for the coordinators' topics. */
  private void grow(Route route) {
    List<Integer> replicas = route.partition().replicas();
    List<Integer> grown = grown(replicas, route.view().nodes().keySet());
    ReassignmentAdmin admin = new ReassignmentAdmin(cluster);
    if (grown.size() > replicas.size() && !admin.ongoing().containsKey(PARTITION)) {
      log.info("Growing {} from replicas {} to {}", TOPIC, replicas, grown);
      var refusals = admin.begin(Map.of(PARTITION, grown));
      if (!refusals.isEmpty()) {
        throw refusals.firstEntry().getValue();
      }
    }
  }

  /** The topic's target replicas. Does not undo an operator's reassignment to fewer replicas. */
  List<Integer> grown(List<Integer> replicas, Set<Integer> brokers) {
    if (replicas.size() < Math.min(seenReplicas, wantedReplicas)) {
      declined.addAll(brokers);
    }
    seenReplicas = replicas.size();
    return Stream.concat(
            replicas.stream(), brokers.stream().filter(it -> !declined.contains(it)).sorted())
        .distinct()
        .limit(wantedReplicas)
        .toList();
  }
}
