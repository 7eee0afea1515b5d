package io.barnabas.cli.front;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigRules;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.PluginSettings;
import io.barnabas.console.cluster.HealthReading;
import io.barnabas.console.cluster.QuorumProbe;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.KnownFeature;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.PartitionFaults.Affected;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.DescribeQuorumResponse;
import io.barnabas.protocol.metadata.ConfigRecord;
import io.barnabas.protocol.metadata.FeatureLevelRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Queries the running brokers of a KRaft cluster for anything that affects its migration. */
final class KraftSurvey {
  /** Longer than an election takes. */
  private static final int TIMEOUT_MS = 8_000;

  /** Bounds the size of a response. */
  private static final int TOPICS_PER_REQUEST = 500;

  private final Cluster cluster;
  private final ClusterView view;
  private final ImageDelta found;
  private final List<String> obstacles = new ArrayList<>();
  private final Map<String, Set<Integer>> refusedSettings = new TreeMap<>();
  private final Map<String, Set<Integer>> settingWarnings = new TreeMap<>();
  private final Set<String> cautions = new TreeSet<>();
  private final Set<String> topicsWithoutSpareReplica = new TreeSet<>();
  private final Set<Integer> voters = new TreeSet<>();
  private final ClusterImage image;

  /**
   * Queries the cluster.
   *
   * @throws ClientException if the cluster does not use KRaft, or a broker's configs can't be
   *     described
   */
  KraftSurvey(Cluster cluster) {
    this.cluster = cluster;
    this.view = cluster.describeAllTopics();
    this.found = new ImageDelta(ClusterImage.empty(Objects.toString(view.clusterId(), "?")));
    HealthReading health = HealthReading.of(cluster, TIMEOUT_MS);
    if (health.health().usesZooKeeper()) {
      throw new ClientException(
          "this cluster uses ZooKeeper: name a broker's server.properties, without --bootstrap-server");
    }
    reviewHealth(health);
    view.nodes().keySet().stream()
        .filter(id -> !health.unreachable().contains(id))
        .sorted()
        .forEach(this::readBroker);
    view.allTopics().stream()
        .map(TopicView::name)
        .gather(Gatherers.windowFixed(TOPICS_PER_REQUEST))
        .forEach(this::readTopics);
    if (health.health().quorum() == ClusterHealth.Quorum.AVAILABLE) {
      readVoters();
    }
    reviewRedundancy();
    this.image = found.applyUpTo(0);
  }

  ClusterView view() {
    return view;
  }

  /** Returns a partial image with only the feature levels and the dynamic configs. */
  ClusterImage image() {
    return image;
  }

  Set<Integer> voters() {
    return voters;
  }

  /** Returns the migration blockers, other than those that can be found in {@link #image}. */
  List<String> obstacles() {
    return Stream.concat(obstacles.stream(), lines(refusedSettings)).toList();
  }

  /** Returns the config warnings that a Barnabas broker would log at startup. */
  List<String> warnings() {
    return lines(settingWarnings).toList();
  }

  /** Returns notes on what the operator must do or expect during the migration. */
  List<String> cautions() {
    return List.copyOf(cautions);
  }

  /**
   * An unhealthy cluster blocks migration, because stopping another node could take partitions or
   * the quorum offline.
   */
  private void reviewHealth(HealthReading reading) {
    ClusterHealth health = reading.health();
    switch (health.quorum()) {
      case AVAILABLE -> {}
      case LOST -> obstacles.add("the controller quorum has no leader");
      case UNKNOWN ->
          obstacles.add("the quorum could not be checked: that needs DESCRIBE on the cluster");
    }
    Set<Integer> down = new TreeSet<>(health.brokersDown());
    down.addAll(health.controllersDown());
    down.addAll(reading.unreachable());
    if (!down.isEmpty()) {
      obstacles.add("the nodes " + down + " are down or unreachable, and were not checked");
    }
    refuse("offline", health.partitions().offline());
    refuse("under-replicated", health.partitions().underReplicated());
  }

  private void refuse(String state, Affected partitions) {
    if (partitions.count() > 0) {
      obstacles.add(
          "%d partitions are %s, such as %s: wait until all replicas are in sync"
              .formatted(partitions.count(), state, partitions.examples().getFirst()));
    }
  }

  private void readBroker(int id) {
    readFeatures(id);
    String name = Integer.toString(id);
    Map<String, String> file = new HashMap<>();
    List<ConfigEntry> entries =
        new ConfigAdmin(cluster).describe(io.barnabas.client.admin.ConfigResource.broker(id));
    for (ConfigEntry.Synonym set :
        entries.stream().flatMap(it -> it.synonyms().stream()).toList()) {
      // The value of a sensitive config is null.
      String value = set.value();
      if (value != null) {
        switch (set.source()) {
          case STATIC_BROKER_CONFIG -> file.put(set.name(), value);
          case DYNAMIC_BROKER_CONFIG -> keep(ConfigResource.Type.BROKER, name, set.name(), value);
          case DYNAMIC_DEFAULT_BROKER_CONFIG ->
              keep(ConfigResource.Type.BROKER, "", set.name(), value);
          default -> {}
        }
      }
    }
    reviewFile(id, file);
  }

  private void reviewFile(int id, Map<String, String> file) {
    ConfigRules.refusals(file).forEach(it -> note(refusedSettings, it, id));
    PluginSettings.classesIn(file)
        .values()
        .forEach(
            it ->
                cautions.add(
                    "The plugin " + it + " has to load on Barnabas: see docs/plugins.md."));
    try {
      BrokerConfig.parseUnresolved(file, HostDefaults.of(1, "data"))
          .warnings()
          .forEach(it -> note(settingWarnings, it, id));
    } catch (InvalidConfigException e) {
      note(refusedSettings, String.valueOf(e.getMessage()), id);
    }
    if (!file.getOrDefault("authorizer.class.name", "").isBlank()) {
      cautions.add(
          "Add the nodes' own account to super.users on Kafka's controllers first: a Barnabas broker forwards requests in its own name.");
      cautions.add("Topics that this user may not describe were not checked.");
    }
  }

  /**
   * Groups broker ids by message. Brokers mostly share their settings, so each message is printed
   * only once.
   */
  private static void note(Map<String, Set<Integer>> notes, String text, int broker) {
    notes.computeIfAbsent(text, _ -> new TreeSet<>()).add(broker);
  }

  private static Stream<String> lines(Map<String, Set<Integer>> notes) {
    return notes.entrySet().stream().map(it -> "brokers " + it.getValue() + ": " + it.getKey());
  }

  private void readFeatures(int id) {
    ApiVersionsResponse response =
        cluster.ask(
            id,
            new ApiVersionsRequest().clientSoftwareName("barnabas").clientSoftwareVersion("1"),
            ApiVersionsResponse.class);
    response.finalizedFeatures().stream()
        // The quorum stores kraft.version itself, and both static and dynamic quorums are
        // supported.
        .filter(it -> !(it.name().equals("kraft.version") && it.maxVersionLevel() <= 1))
        .forEach(
            it ->
                found.replay(
                    new FeatureLevelRecord().name(it.name()).featureLevel(it.maxVersionLevel())));
    boolean isTested =
        response.supportedFeatures().stream()
            .filter(it -> it.name().equals(KnownFeature.METADATA_VERSION.featureName()))
            .anyMatch(it -> it.maxVersion() >= MetadataVersion.V4_3_IV0.level());
    if (!isTested) {
      cautions.add(
          "Broker "
              + id
              + " is older than Kafka 4.3. Earlier releases are not tested in a mixed cluster.");
    }
  }

  private void readTopics(List<String> names) {
    new ConfigAdmin(cluster).describeTopics(names).forEach(this::readTopic);
  }

  private void readTopic(String name, List<ConfigEntry> configs) {
    for (ConfigEntry entry : configs) {
      String value = entry.value();
      if (value != null && entry.source() == ConfigSource.DYNAMIC_TOPIC_CONFIG) {
        keep(ConfigResource.Type.TOPIC, name, entry.name(), value);
      }
      if (value != null && entry.name().equals("min.insync.replicas")) {
        int minIsr = Integer.parseInt(value);
        if (view.existing(name).partitions().stream()
            .anyMatch(it -> it.replicas().size() <= minIsr)) {
          topicsWithoutSpareReplica.add(name);
        }
      }
    }
  }

  private void keep(ConfigResource.Type type, String resource, String name, String value) {
    found.replay(
        new ConfigRecord().resourceType(type.id()).resourceName(resource).name(name).value(value));
  }

  private void readVoters() {
    cluster.askAny(QuorumProbe.request(), DescribeQuorumResponse.class).topics().stream()
        .flatMap(topic -> topic.partitions().stream())
        .flatMap(partition -> partition.currentVoters().stream())
        .forEach(voter -> voters.add(voter.replicaId()));
  }

  private void reviewRedundancy() {
    if (voters.size() == 1 || voters.size() == 2) {
      cautions.add(
          "The quorum has fewer than three voters: metadata can't change while one of them is stopped.");
    }
    if (!topicsWithoutSpareReplica.isEmpty()) {
      cautions.add(
          "%d topics, such as %s, have no more replicas than min.insync.replicas: writes with acks=all pause while a replica's node is stopped."
              .formatted(
                  topicsWithoutSpareReplica.size(), topicsWithoutSpareReplica.iterator().next()));
    }
  }
}
