package io.barnabas.metadata.controller.node;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.TopicConfig;
import io.barnabas.config.topic.ScheduleSettings;
import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.Tiering;
import io.barnabas.protocol.SchemasTopic;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import java.util.Map;
import java.util.TreeMap;

/**
 * Rejects topic settings that the cluster would not honour. Mirroring and restores bypass these
 * checks.
 */
public record TopicFeatureRules(ClusterImage image, BrokerConfig controller, String topic) {
  /** The cleaner can't shrink the active segment, and a new leader has to read it. */
  private static final int SCHEDULE_SEGMENT_BYTES = 32 << 20;

  /**
   * Validates {@code wanted}, and adds a schedule topic's fixed configs to it. Throws an {@link
   * InvalidConfigException} that names the remedy.
   */
  public void check(Map<String, String> before, Map<String, String> wanted) {
    if ((wanted.containsKey(ValidationSettings.KEYS)
            || wanted.containsKey(ValidationSettings.VALUES))
        && ValidationSettings.of(wanted).isPresent()) {
      checkValidation(before, wanted);
    }
    String target = ScheduleSettings.targetIn(wanted);
    boolean isNew = image.topics().find(topic) == null;
    require(
        isNew || target.equals(ScheduleSettings.targetIn(before)),
        "schedule.target can't be added, changed or removed after a topic is created, because that would redirect or drop its records. Create another schedule topic");
    if (target.isEmpty()) {
      require(
          wanted.getOrDefault(ScheduleSettings.PARTITIONER, "murmur2").equals("murmur2"),
          "schedule.partitioner needs schedule.target");
      require(!ScheduleSettings.hasKeyedIds(wanted), "schedule.id.scope needs schedule.target");
      require(
          !Boolean.parseBoolean(wanted.getOrDefault(ScheduleSettings.PAUSED, "").strip()),
          "schedule.paused belongs on a schedule topic, and this topic has no schedule.target");
      return;
    }
    if (isNew) {
      checkTarget(target);
      requireSupport(FeatureRange.scheduling(), ScheduleSettings.TARGET);
      addScheduleDefaults(wanted);
    } else {
      checkScheduleChange(before, wanted);
    }
    checkSchedule(wanted);
  }

  private void addScheduleDefaults(Map<String, String> wanted) {
    wanted.putIfAbsent(ScheduleSettings.ID_SCOPE, "key");
    TopicConfig config = TopicConfig.resolve(controller.layers(), wanted);
    if (config.segmentBytes() > SCHEDULE_SEGMENT_BYTES
        && config.maxMessageBytes() <= SCHEDULE_SEGMENT_BYTES) {
      wanted.putIfAbsent("segment.bytes", Integer.toString(SCHEDULE_SEGMENT_BYTES));
    }
  }

  private static void checkScheduleChange(Map<String, String> before, Map<String, String> wanted) {
    wanted.computeIfAbsent(ScheduleSettings.ID_SCOPE, before::get);
    require(
        ScheduleSettings.hasKeyedIds(wanted) == ScheduleSettings.hasKeyedIds(before),
        "schedule.id.scope can't be changed, because that would revive or drop records. Create another schedule topic");
  }

  private void checkTarget(String target) {
    require(
        target.matches("[\\w.-]{1,249}") && !isInternal(target),
        "schedule.target must name one topic that is not internal, but is '%s'".formatted(target));
    require(
        !target.equals(topic)
            && ScheduleSettings.targetIn(image.configs(ConfigResource.ofTopic(target))).isEmpty(),
        "The target %s is a schedule topic itself. Name the topic that consumers read"
            .formatted(target));
  }

  private void checkSchedule(Map<String, String> wanted) {
    requireOrdinaryTopic(ScheduleSettings.TARGET, wanted);
    require(
        ValidationSettings.of(wanted).isEmpty() && !Tiering.isEnabled(wanted),
        "A schedule topic has neither schema validation nor tiered storage. Set them on its target");
    new TreeMap<>(ScheduleSettings.FIXED)
        .forEach(
            (name, value) ->
                require(
                    wanted.computeIfAbsent(name, _ -> value).strip().equals(value),
                    "A schedule topic always has %s=%s, which protects its pending records. Delivered records are deleted automatically"
                        .formatted(name, value)));
  }

  private void checkValidation(Map<String, String> before, Map<String, String> wanted) {
    requireOrdinaryTopic("schema validation", wanted);
    if (ValidationSettings.of(before).isEmpty()) {
      requireSupport(FeatureRange.schemaValidation(), "schema validation");
      require(
          controller.schemaRegistry().isPresent() || image.topics().find(SchemasTopic.NAME) != null,
          "Schema validation needs this cluster's schema registry: set schema.registry.port on a broker");
    }
  }

  private void requireOrdinaryTopic(String feature, Map<String, String> wanted) {
    require(!isInternal(topic), "The internal topic %s can't have %s".formatted(topic, feature));
    require(
        !Boolean.parseBoolean(
            wanted.getOrDefault("errors.deadletterqueue.group.enable", "").strip()),
        "A dead-letter topic can't have %s: a refused dead letter would hold up its share group"
            .formatted(feature));
  }

  private static boolean isInternal(String name) {
    return CoordinatorTopics.contains(name) || name.equals(SchemasTopic.NAME);
  }

  private void requireSupport(FeatureRange feature, String name) {
    new FeatureSupport(feature, image)
        .obstacle(name, controller)
        .ifPresent(
            why -> {
              throw new InvalidConfigException(why);
            });
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new InvalidConfigException(otherwise);
    }
  }

  /** Whether a registering broker supports the features that topics use. */
  public static boolean admit(ClusterImage image, BrokerRegistrationRequest broker) {
    return new FeatureSupport(FeatureRange.schemaValidation(), image)
            .admits(
                broker,
                () ->
                    image.configs().values().stream()
                        .anyMatch(it -> ValidationSettings.of(it).isPresent()))
        && new FeatureSupport(FeatureRange.scheduling(), image)
            .admits(
                broker,
                () ->
                    image.configs().values().stream()
                        .anyMatch(it -> !ScheduleSettings.targetIn(it).isEmpty()));
  }
}
