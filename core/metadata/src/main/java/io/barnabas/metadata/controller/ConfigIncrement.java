package io.barnabas.metadata.controller;

import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.ConfigType;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.policy.PolicyReview;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Decides IncrementalAlterConfigs (KIP-339). */
record ConfigIncrement(ConfigAlteration alteration) {
  private static final byte SET = 0;
  private static final byte DELETE = 1;
  private static final byte APPEND = 2;
  private static final byte SUBTRACT = 3;

  ControllerResult<IncrementalAlterConfigsResponse> decide(
      ClusterImage image,
      IncrementalAlterConfigsRequest request,
      MetadataLimit limit,
      PolicyReview review,
      BiFunction<ClusterImage, AlterConfigsResource, List<Message>> mirrorCommands) {
    var decided =
        alteration.decide(
            image,
            request.resources().stream()
                .filter(it -> it.resourceType() != MirrorWire.RESOURCE_TYPE)
                .toList(),
            ClusterState::withConfigs,
            limit,
            review);
    List<Message> records = new ArrayList<>(decided.records());
    List<AlterConfigsResourceResponse> outcomes = new ArrayList<>(decided.response());
    ClusterImage seen = image;
    int replayed = 0;
    for (AlterConfigsResource it : request.resources()) {
      if (it.resourceType() == MirrorWire.RESOURCE_TYPE) {
        ImageDelta delta = new ImageDelta(seen);
        records.subList(replayed, records.size()).forEach(delta::replay);
        replayed = records.size();
        seen = delta.apply();
        try {
          records.addAll(mirrorCommands.apply(seen, it));
          outcomes.add(ConfigAlteration.outcome(it, null));
        } catch (RefusedException e) {
          outcomes.add(ConfigAlteration.outcome(it, e));
        }
      }
    }
    return new ControllerResult<>(
        request.validateOnly() ? List.of() : records,
        new IncrementalAlterConfigsResponse().responses(outcomes));
  }

  /** Changes a mirror topic's settings under the rules and the policy that hold for a client. */
  List<Message> configure(
      ClusterImage image,
      String topic,
      MirrorCommand.Configure command,
      MetadataLimit limit,
      PolicyReview review) {
    if (!command.set().values().stream().allMatch(MessageWriter::canWrite)) {
      throw new RefusedException(ErrorCode.INVALID_CONFIG, "A value is too long.");
    }
    Map<String, AlterableConfig> changes = new TreeMap<>();
    command
        .remove()
        .forEach(it -> changes.put(it, new AlterableConfig().name(it).configOperation(DELETE)));
    command
        .set()
        .forEach((it, value) -> changes.put(it, new AlterableConfig().name(it).value(value)));
    var asked =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.TOPIC.id())
            .resourceName(topic)
            .configs(List.copyOf(changes.values()));
    var decided =
        alteration.decide(image, List.of(asked), ClusterState::withConfigs, limit, review);
    MirrorWire.check(new IncrementalAlterConfigsResponse().responses(decided.response()));
    return decided.records();
  }

  static void apply(ConfigResource resource, AlterableConfig change, Map<String, String> wanted) {
    if (change.configOperation() == DELETE) {
      wanted.remove(change.name());
      return;
    }
    String value = change.value();
    if (value == null) {
      throw RefusedException.invalidRequest("Null value not supported for : " + change.name());
    }
    switch (change.configOperation()) {
      case SET -> wanted.put(change.name(), value);
      case APPEND, SUBTRACT ->
          wanted.put(change.name(), changedList(resource, change, value, wanted));
      default ->
          throw RefusedException.invalidRequest(
              "Unknown operation type " + change.configOperation());
    }
  }

  private static ConfigTable tableOf(ConfigResource resource) {
    return switch (resource.type()) {
      case TOPIC -> ConfigTable.TOPIC;
      case GROUP -> ConfigTable.GROUP;
      case CLIENT_METRICS -> ConfigTable.CLIENT_METRICS;
      case BROKER, BROKER_LOGGER -> ConfigTable.BROKER;
    };
  }

  /** Adds what is not there yet, or takes away what is; starts from the default. */
  private static String changedList(
      ConfigResource resource, AlterableConfig change, String value, Map<String, String> wanted) {
    ConfigKey key = tableOf(resource).find(change.name());
    boolean isAppend = change.configOperation() == APPEND;
    if (key == null || key.type() != ConfigType.LIST) {
      throw new RefusedException(
          ErrorCode.INVALID_CONFIG,
          "Can't "
              + (isAppend ? "APPEND to" : "SUBTRACT from")
              + " key "
              + change.name()
              + " because its type is not LIST.");
    }
    String current = wanted.get(change.name());
    List<String> elements = new ArrayList<>(key.elementsOf(current));
    for (String element : key.elementsOf(value)) {
      if (!isAppend) {
        elements.remove(element);
      } else if (!elements.contains(element)) {
        elements.add(element);
      }
    }
    String joined = String.join(",", elements);
    if (!MessageWriter.canWrite(joined)) {
      throw new RefusedException(
          ErrorCode.INVALID_CONFIG,
          "The value of %s would exceed the maximum of %d bytes."
              .formatted(change.name(), MessageReader.MAX_STRING_BYTES));
    }
    return joined;
  }
}
