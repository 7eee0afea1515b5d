package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_CREATE_TOPIC;
import static io.barnabas.config.acl.ResourceType.TOPIC;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.access.PendingChanges;
import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Stages;
import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.controller.TopicNameRules;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataRequest.MetadataRequestTopic;
import io.barnabas.protocol.primitive.Uuid;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells who the brokers are, and who leads which partition. Topics asked for by name that are not
 * there are made first, where the client and {@code auto.create.topics.enable} allow it; the answer
 * then has them already.
 */
public final class MetadataHandler implements ApiHandler<MetadataRequest> {
  private static final Logger log = LoggerFactory.getLogger(MetadataHandler.class);

  /** Leaves to the controller what this broker's file does not set. */
  private static final int DEFAULT = -1;

  private final Supplier<ClusterImage> image;
  private final ListenerNames listeners;
  private final ControllerClient controller;
  private final BrokerConfig config;
  private final Supplier<Set<TopicPartition>> offline;

  /**
   * @param offline the partitions of this broker whose logs can't be had
   */
  public MetadataHandler(
      Supplier<ClusterImage> image,
      ListenerNames listeners,
      ControllerClient controller,
      BrokerConfig config,
      Supplier<Set<TopicPartition>> offline) {
    this.image = image;
    this.listeners = listeners;
    this.controller = controller;
    this.config = config;
    this.offline = offline;
  }

  @Override
  public void handle(Call<MetadataRequest> call) {
    List<String> missing = missingTopics(call.request());
    if (missing.isEmpty()) {
      answer(call, Map.of());
      return;
    }
    Rights rights = call.rights();
    Stages.onFailure(
        rights
            .decide(
                () ->
                    Sifted.of(
                        missing.stream().filter(name -> rights.cover(TOPIC, name)).toList(),
                        name -> rights.allowOnTopicOrCluster(TO_CREATE_TOPIC, name)))
            .thenAccept(sifted -> createAllowed(call, sifted)),
        call::fail);
  }

  private void createAllowed(Call<MetadataRequest> call, Sifted<String> missing) {
    Map<String, ErrorCode> errors = new HashMap<>();
    missing.refused().forEach(name -> errors.put(name, ErrorCode.TOPIC_AUTHORIZATION_FAILED));
    if (missing.allowed().isEmpty()) {
      answer(call, errors);
    } else {
      create(call, missing.allowed(), errors);
    }
  }

  /** The topics to be made; of those of coordinators only the ones that are served. */
  private List<String> missingTopics(MetadataRequest request) {
    List<MetadataRequestTopic> topics = request.topics();
    if (topics == null || !config.autoCreateTopicsEnable() || !request.allowAutoTopicCreation()) {
      return List.of();
    }
    ClusterImage current = image.get();
    return topics.stream()
        .filter(topic -> topic.topicId().equals(Uuid.ZERO))
        .map(MetadataRequestTopic::name)
        .filter(Objects::nonNull)
        .filter(name -> current.topics().find(name) == null)
        .filter(name -> TopicNameRules.isLegal(name) && mayBeMade(name))
        .distinct()
        .toList();
  }

  private static boolean mayBeMade(String name) {
    return name.equals(InternalTopics.OFFSETS)
        || name.equals(InternalTopics.TRANSACTIONS)
        || !InternalTopics.contains(name);
  }

  /**
   * @param errors what is known already of topics that can't be made
   */
  private void create(
      Call<MetadataRequest> call, List<String> names, Map<String, ErrorCode> errors) {
    List<CreatableTopic> topics = names.stream().map(this::creatable).toList();
    PendingChanges changes = call.rights().takeChanges();
    var creation = controller.autoCreate(call.shard(), topics);
    Stages.whenDone(creation, (results, _) -> changes.onAutoCreation(results));
    Stages.onFailure(
        creation
            .thenApply(MetadataHandler::errors)
            .exceptionally(
                recovery(
                    failure -> {
                      log.warn("Could not create {}: {}", names, failure.toString());
                      return Map.of();
                    }))
            .thenAccept(
                others -> {
                  errors.putAll(others);
                  answer(call, errors);
                }),
        call::fail);
  }

  private CreatableTopic creatable(String name) {
    return switch (name) {
      case InternalTopics.OFFSETS ->
          CoordinatorTopic.ofGroups(config.coordinator()).creatable(image.get());
      case InternalTopics.TRANSACTIONS ->
          CoordinatorTopic.ofTransactions(config.transactions()).creatable(image.get());
      default ->
          new CreatableTopic()
              .name(name)
              .numPartitions(config.sets("num.partitions") ? config.numPartitions() : DEFAULT)
              .replicationFactor(
                  (short)
                      (config.sets("default.replication.factor")
                          ? config.defaultReplicationFactor(1)
                          : DEFAULT));
    };
  }

  /** Why topics could not be made. One that somebody else has made meanwhile is as good. */
  private static Map<String, ErrorCode> errors(List<CreatableTopicResult> created) {
    Map<String, ErrorCode> errors = new HashMap<>();
    for (CreatableTopicResult result : created) {
      ErrorCode error = ErrorCode.forCode(result.errorCode());
      errors.put(result.name(), told(error));
    }
    return errors;
  }

  /** NONE, too, is told when the topic is made but not yet to be seen: that is what it lacks. */
  private static ErrorCode told(@Nullable ErrorCode error) {
    return switch (error) {
      case NONE, TOPIC_ALREADY_EXISTS -> ErrorCode.LEADER_NOT_AVAILABLE;
      case null -> ErrorCode.UNKNOWN_SERVER_ERROR;
      default -> error;
    };
  }

  private void answer(Call<MetadataRequest> call, Map<String, ErrorCode> creationErrors) {
    ListenerView view =
        new ListenerView(image.get(), listeners.listenerOf(call.connection()), offline.get());
    call.answer(
        call.rights()
            .decide(
                () ->
                    new MetadataAnswer(
                            view, call.version(), creationErrors, call.rights(), controller)
                        .to(call.request())));
  }
}
