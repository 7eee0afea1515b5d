package io.barnabas.metadata.controller;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ConfigDescription;
import io.barnabas.config.ConfigEntry;
import io.barnabas.config.ConfigRules;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Clock;
import io.barnabas.environment.Randomness;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.node.TopicFeatureRules;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.DefaultReplication;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.RetentionHold;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.metadata.mirror.MirrorPlaceholder;
import io.barnabas.metadata.mirror.TopicTransitions;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.metadata.policy.Proposal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopicConfig;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicConfigs;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.metadata.PartitionRecord;
import io.barnabas.protocol.metadata.TopicRecord;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Decides CreateTopics. */
record TopicCreation(BrokerConfig broker, Randomness randomness, Clock clock) {
  private static final int DEFAULT = -1;

  /** Kafka's limit on what one request may ask for. */
  static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

  ControllerResult<CreateTopicsResponse> decide(
      ClusterImage image,
      CreateTopicsRequest request,
      PartitionLimit limit,
      MetadataLimit configLimit,
      PolicyReview review) {
    ClusterImage seen = image;
    List<Message> records = new ArrayList<>();
    List<CreatableTopicResult> results = new ArrayList<>();
    boolean isTooMuch = countPartitions(request) > MAX_PARTITIONS_PER_REQUEST;
    List<String> names = request.topics().stream().map(CreatableTopic::name).toList();
    List<String> repeated = Repetition.in(names);
    Set<String> answered = new HashSet<>();
    for (CreatableTopic topic : request.topics()) {
      if (!answered.add(topic.name())) {
        continue;
      }
      try {
        refuse(isTooMuch, repeated.contains(topic.name()));
        NewTopic created = create(seen, topic, limit, configLimit, review);
        seen = created.after();
        records.addAll(created.records());
        results.add(created.result());
      } catch (RefusedException e) {
        results.add(failed(topic, e));
      }
    }
    if (request.validateOnly()) {
      records.clear();
    }
    return new ControllerResult<>(records, new CreateTopicsResponse().topics(results));
  }

  private long countPartitions(CreateTopicsRequest request) {
    long partitions = 0;
    for (CreatableTopic topic : request.topics()) {
      int asked = topic.numPartitions() == DEFAULT ? broker.numPartitions() : topic.numPartitions();
      partitions += topic.assignments().isEmpty() ? Math.max(0, asked) : topic.assignments().size();
    }
    return partitions;
  }

  private static void refuse(boolean isTooMuch, boolean isRepeated) {
    if (isTooMuch) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "Excessively large number of partitions per request: the limit is "
              + MAX_PARTITIONS_PER_REQUEST);
    }
    if (isRepeated) {
      throw RefusedException.invalidRequest("Duplicate topic name.");
    }
  }

  private record NewTopic(ClusterImage after, List<Message> records, CreatableTopicResult result) {}

  private NewTopic create(
      ClusterImage image,
      CreatableTopic topic,
      PartitionLimit limit,
      MetadataLimit configLimit,
      PolicyReview review) {
    TopicNameRules.check(topic.name(), image);
    BrokerConfig effective = EffectiveConfig.of(broker, image);
    Map<String, String> configs = configs(image, topic, effective);
    TopicAssignment assignment = new TopicAssignment(broker, new ReplicaPlacer(randomness));
    List<List<Integer>> replicas = assignment.of(image, topic);
    int factor = replicas.getFirst().size();
    Optional<RestoredTopic> restored = RestoredTopic.in(topic, image);
    Uuid id = restored.map(RestoredTopic::id).orElseGet(() -> Uuid.random(randomness::nextUuid));
    // As in Kafka, the policy for configs sees a new topic's too, and first.
    if (configs.isEmpty()
        || review.check(
            new Proposal.Configs(ConfigResource.ofTopic(topic.name()), new TreeMap<>(configs)))) {
      review.check(
          new Proposal.Topic(
              topic.name(),
              replicas.size(),
              factor,
              topic.assignments().isEmpty() ? List.of() : replicas,
              configs));
    }

    List<Message> records = new ArrayList<>();
    records.add(new TopicRecord().name(topic.name()).topicId(id));
    Map<String, String> stored = new TreeMap<>(configs);
    MirrorOrigin.in(topic)
        .map(
            it ->
                new TopicTransitions(image, it.link(), clock.wallMs())
                    .create(topic.name(), it.sourceTopicId()))
        .ifPresent(stored::putAll);
    MirrorPlaceholder.addTo(stored, topic, image);
    if (restored.isPresent()) {
      RetentionHold.addTo(
          stored,
          EffectiveConfig.of(broker, image).backup().retentionDefaults(),
          clock.wallMs(),
          RestoredTopic.restoredBytes(topic));
    }
    records.addAll(ConfigResource.ofTopic(topic.name()).changes(Map.of(), stored));
    if (assignment.isToGrow(topic, factor)) {
      records.add(DefaultReplication.mark(topic.name()));
    }
    for (Message partition : NewPartitions.records(image, id, 0, replicas)) {
      records.add(
          restored.isEmpty() ? partition : restored.get().begin((PartitionRecord) partition));
    }
    if (!PartitionLimit.isExempt(topic.name())) {
      configLimit.grow(
          TextSizes.Kind.TOPIC_CONFIGS,
          TextSizes.ofConfigs(ConfigResource.ofTopic(topic.name()), stored));
    }
    limit.add(topic.name(), replicas);
    ImageDelta delta = new ImageDelta(image);
    records.forEach(delta::replay);
    CreatableTopicResult result =
        new CreatableTopicResult()
            .name(topic.name())
            .topicId(id)
            .errorMessage(null)
            .numPartitions(replicas.size())
            .replicationFactor((short) factor)
            .configs(describe(configs, effective, factor));
    return new NewTopic(delta.apply(), records, result);
  }

  private static Map<String, String> configs(
      ClusterImage image, CreatableTopic topic, BrokerConfig effective) {
    Map<String, String> configs = new TreeMap<>();
    for (CreatableTopicConfig config : topic.configs()) {
      String value = config.value();
      if (value == null) {
        throw new RefusedException(
            ErrorCode.INVALID_CONFIG,
            "Null value not supported for topic configs: " + config.name());
      }
      configs.put(config.name(), value);
    }
    try {
      TieringRules.checkTopic(image, effective, topic.name(), configs);
      ConfigRules.checkTopic(configs, effective.layers());
      if (MirrorOrigin.in(topic).isEmpty() && RestoredTopic.in(topic, image).isEmpty()) {
        new TopicFeatureRules(image, effective, topic.name()).check(Map.of(), configs);
      }
    } catch (InvalidConfigException e) {
      throw new RefusedException(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
    }
    return configs;
  }

  private static List<CreatableTopicConfigs> describe(
      Map<String, String> configs, BrokerConfig effective, int factor) {
    return new ConfigDescription(effective)
        .withReplicationFactor(factor).ofTopic(configs).stream()
            .map(TopicCreation::describe)
            .toList();
  }

  private static CreatableTopicConfigs describe(ConfigEntry entry) {
    return new CreatableTopicConfigs()
        .name(entry.name())
        .value(entry.value())
        .readOnly(entry.readOnly())
        .configSource(entry.source().id())
        .isSensitive(entry.key().isSensitive());
  }

  private static CreatableTopicResult failed(CreatableTopic topic, RefusedException e) {
    return new CreatableTopicResult()
        .name(topic.name())
        .errorCode(e.error().code())
        .errorMessage(e.getMessage());
  }
}
