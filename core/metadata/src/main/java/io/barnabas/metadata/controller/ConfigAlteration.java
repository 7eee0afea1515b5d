package io.barnabas.metadata.controller;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.ClientMetricsRules;
import io.barnabas.config.ConfigRules;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.controller.node.Drains;
import io.barnabas.metadata.controller.node.TopicFeatureRules;
import io.barnabas.metadata.election.Elections;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.image.MetadataVersion;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.metadata.image.UndecidedRetention;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.metadata.policy.Proposal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.metadata.ConfigRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Does the part that AlterConfigs and IncrementalAlterConfigs have in common: checks, and what
 * differs.
 *
 * @param broker what topics inherit, but for what is set at run time
 */
record ConfigAlteration(BrokerConfig broker) {
  private static final Set<String> ABOUT_ELECTIONS =
      Set.of("min.insync.replicas", "unclean.leader.election.enable");

  private static String key(AlterConfigsResource resource) {
    return resource.resourceType() + " " + resource.resourceName();
  }

  static AlterConfigsResourceResponse outcome(
      AlterConfigsResource resource, @Nullable RefusedException refusal) {
    return new AlterConfigsResourceResponse()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName())
        .errorCode(refusal == null ? ErrorCode.NONE.code() : refusal.error().code())
        .errorMessage(refusal == null ? null : refusal.getMessage());
  }

  /**
   * Decides about each resource of a request; one that is refused does not keep the others from
   * being changed.
   *
   * @param base gives a copy of what the changes are applied to
   */
  ControllerResult<List<AlterConfigsResourceResponse>> decide(
      ClusterImage image,
      List<AlterConfigsResource> resources,
      BiFunction<ClusterImage, ConfigResource, Map<String, String>> base,
      MetadataLimit limit,
      PolicyReview review) {
    List<Message> records = new ArrayList<>();
    List<AlterConfigsResourceResponse> outcomes = new ArrayList<>();
    List<String> repeated = Repetition.in(resources.stream().map(ConfigAlteration::key).toList());
    for (AlterConfigsResource asked : resources) {
      try {
        if (repeated.contains(key(asked))) {
          throw invalidRequest("Each resource must appear at most once.");
        }
        ConfigResource known = resource(image, asked.resourceType(), asked.resourceName());
        List<String> named = asked.configs().stream().map(AlterableConfig::name).toList();
        if (!Repetition.in(named).isEmpty()) {
          throw invalidRequest("Error due to duplicate config keys");
        }
        Map<String, String> before = ClusterState.withConfigs(image, known);
        Map<String, String> wanted = base.apply(image, known);
        asked.configs().forEach(it -> ConfigIncrement.apply(known, it, wanted));
        List<Message> changes = change(image, known, before, wanted);
        if (!known.equals(ConfigResource.ALL_BROKERS)
            || !TieringRules.isUpkeep(image, named, wanted)) {
          review.check(proposal(known, named, before, wanted));
        }
        count(known, before, wanted, limit);
        records.addAll(changes);
        UndecidedRetention.end(image, known, named, wanted).ifPresent(records::add);
        outcomes.add(outcome(asked, null));
      } catch (RefusedException e) {
        outcomes.add(outcome(asked, e));
      }
    }
    records.addAll(elections(image, records));
    return new ControllerResult<>(records, outcomes);
  }

  /** As in Kafka, a policy sees the named configs that change, and all named ones of a broker. */
  private static Proposal proposal(
      ConfigResource resource,
      List<String> named,
      Map<String, String> before,
      Map<String, String> wanted) {
    Map<String, @Nullable String> values = new TreeMap<>();
    for (String name : named) {
      if (resource.type() == ConfigResource.Type.BROKER
          || !Objects.equals(before.get(name), wanted.get(name))) {
        values.put(name, wanted.get(name));
      }
    }
    return new Proposal.Configs(resource, values);
  }

  private static void count(
      ConfigResource resource,
      Map<String, String> before,
      Map<String, String> wanted,
      MetadataLimit limit) {
    long growthBytes =
        TextSizes.ofConfigs(resource, wanted) - TextSizes.ofConfigs(resource, before);
    // Anybody may name a new group or subscription; topics and brokers have to exist.
    boolean isMadeByName =
        resource.type() == ConfigResource.Type.GROUP
            || resource.type() == ConfigResource.Type.CLIENT_METRICS;
    if (isMadeByName && before.isEmpty() && !wanted.isEmpty()) {
      limit.add(TextSizes.Kind.of(resource), growthBytes);
    } else {
      limit.grow(TextSizes.Kind.of(resource), growthBytes);
    }
  }

  /** They are committed together with the configs that they follow from. */
  private List<Message> elections(ClusterImage image, List<Message> configs) {
    if (configs.stream()
        .noneMatch(
            it -> it instanceof ConfigRecord config && ABOUT_ELECTIONS.contains(config.name()))) {
      return List.of();
    }
    ImageDelta delta = new ImageDelta(image);
    configs.forEach(delta::replay);
    return new Elections(broker, delta.apply()).underNewRules();
  }

  /**
   * The resource a request names.
   *
   * @throws RefusedException where it is not there, or of a kind without configs
   */
  private static ConfigResource resource(ClusterImage image, byte type, String name) {
    ConfigResource.Type known = ConfigResource.Type.forId(type);
    switch (known) {
      case TOPIC -> checkTopic(image, name);
      case BROKER -> checkBroker(image, name);
      case GROUP -> requireName(name, "Default group resources are not allowed.");
      case CLIENT_METRICS -> requireName(name, "A client metrics subscription needs a name.");
      case BROKER_LOGGER -> throw invalidRequest("Unexpected resource type " + known + ".");
      case null -> throw invalidRequest("Unexpected resource type " + type + ".");
    }
    return new ConfigResource(known, name);
  }

  private static void checkTopic(ClusterImage image, String name) {
    requireName(name, "Default topic resources are not allowed.");
    if (image.topics().find(name) == null) {
      throw new RefusedException(
          ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "The topic '" + name + "' does not exist.");
    }
  }

  private static void requireName(String name, String otherwise) {
    if (name.isEmpty()) {
      throw invalidRequest(otherwise);
    }
  }

  private static void checkBroker(ClusterImage image, String name) {
    if (name.isEmpty()) {
      return;
    }
    int id;
    try {
      id = Integer.parseInt(name);
    } catch (NumberFormatException e) {
      throw invalidRequest("Invalid broker name " + name);
    }
    if (!image.brokers().containsKey(id) && !image.controllers().containsKey(id)) {
      throw invalidRequest("No broker with id " + id + " found.");
    }
  }

  /**
   * Checks what will be set for a resource, and gives the records that lead there.
   *
   * @param wanted all that will be set
   */
  private List<Message> change(
      ClusterImage image,
      ConfigResource resource,
      Map<String, String> before,
      Map<String, String> wanted) {
    try {
      switch (resource.type()) {
        case TOPIC -> {
          TieringRules.checkTopic(image, broker, resource.name(), wanted);
          ConfigRules.checkTopic(before, wanted, EffectiveConfig.of(broker, image).layers());
          if (!MirrorTopic.isReadOnly(image, resource.name())) {
            new TopicFeatureRules(image, broker, resource.name()).check(before, wanted);
          }
        }
        case GROUP -> {
          ConfigRules.checkGroup(before, wanted, EffectiveConfig.of(broker, image));
        }
        case CLIENT_METRICS -> {
          Optional<String> fault = ClientMetricsRules.check(wanted);
          if (fault.isPresent()) {
            throw invalidRequest(fault.get());
          }
        }
        default -> {
          TieringRules.checkClaim(resource, before, wanted);
          ConfigRules.checkBroker(
              before, wanted, resource.name().isEmpty(), EffectiveConfig.of(broker, image));
          checkCordon(image, before, wanted);
          if (resource.name().isEmpty()) {
            Drains.checkChange(image, wanted, EffectiveConfig.of(broker, image));
          }
        }
      }
    } catch (InvalidConfigException e) {
      // Kafka has another error for brokers.
      throw new RefusedException(
          resource.type() == ConfigResource.Type.BROKER
              ? ErrorCode.INVALID_REQUEST
              : ErrorCode.INVALID_CONFIG,
          String.valueOf(e.getMessage()));
    }
    for (String name : wanted.keySet()) {
      if (ClusterState.isReserved(name)) {
        throw invalidRequest(name + " is part of the cluster's state, and no config.");
      }
    }
    return resource.changes(before, wanted);
  }

  private static void checkCordon(
      ClusterImage image, Map<String, String> before, Map<String, String> wanted) {
    String name = "cordoned.log.dirs";
    if (wanted.containsKey(name)
        && !before.containsKey(name)
        && !MetadataVersion.V4_3_IV0.isReachedBy(image)) {
      throw new RefusedException(
          ErrorCode.INVALID_CONFIG, name + " needs metadata.version 4.3-IV0 or later.");
    }
  }
}
