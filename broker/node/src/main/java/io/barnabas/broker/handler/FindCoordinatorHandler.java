package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;
import static io.barnabas.broker.access.ApiPermissions.TO_SEE_CLUSTER;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.coordinator.CoordinatorTopic;
import io.barnabas.broker.coordinator.HostedCoordinators;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.coordinator.share.state.SharePartitionKey;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse.CreatableTopicResult;
import io.barnabas.protocol.message.FindCoordinatorRequest;
import io.barnabas.protocol.message.FindCoordinatorResponse;
import io.barnabas.protocol.message.FindCoordinatorResponse.Coordinator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells which broker coordinates a group, a transactional id or a share partition. The first who
 * asks has the topic made that the coordinators work on.
 */
public final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequest> {
  private static final Logger log = LoggerFactory.getLogger(FindCoordinatorHandler.class);

  /** Versions with several keys (KIP-699). */
  private static final short FIRST_BATCHED_VERSION = 4;

  private static final short FIRST_SHARE_VERSION = 6;

  private final Supplier<ClusterImage> image;
  private final ListenerNames listeners;
  private final ControllerClient controller;
  private final Map<CoordinatorType, HostedCoordinators<?>> served;

  public FindCoordinatorHandler(
      Supplier<ClusterImage> image,
      ListenerNames listeners,
      ControllerClient controller,
      Map<CoordinatorType, HostedCoordinators<?>> served) {
    this.image = image;
    this.listeners = listeners;
    this.controller = controller;
    this.served = Map.copyOf(served);
  }

  @Override
  public void handle(Call<FindCoordinatorRequest> call) {
    FindCoordinatorRequest request = call.request();
    HostedCoordinators<?> coordinators = coordinatorsOf(request.keyType());
    Sifted<String> keys =
        Sifted.of(
            call.version() >= FIRST_BATCHED_VERSION
                ? request.coordinatorKeys()
                : List.of(request.key()),
            key -> mayFind(call, key));
    CompletionStage<Void> ready =
        coordinators == null
                || keys.allowed().stream().allMatch(key -> isMalformed(call, key))
                || image.get().topics().find(coordinators.topic().name()) != null
            ? Stages.done()
            : createTopic(call, coordinators.topic());
    call.answer(ready.thenApply(_ -> answer(call, keys.refused())));
  }

  /** Only brokers have business with share coordinators. */
  private static boolean mayFind(Call<FindCoordinatorRequest> call, String key) {
    return switch (CoordinatorType.of(call.request().keyType())) {
      case GROUP, TRANSACTION -> call.rights().allow(resourceType(call.request()), key);
      case SHARE -> call.rights().allowOnCluster(TO_ACT_AS_BROKER);
      case null -> call.rights().allow(TO_SEE_CLUSTER, ResourceType.CLUSTER, key);
    };
  }

  private static boolean isMalformed(Call<FindCoordinatorRequest> call, String key) {
    return CoordinatorType.of(call.request().keyType()) == CoordinatorType.SHARE
        && (call.version() < FIRST_SHARE_VERSION || !SharePartitionKey.isWellFormed(key));
  }

  private static ResourceType resourceType(FindCoordinatorRequest request) {
    return switch (CoordinatorType.of(request.keyType())) {
      case GROUP -> ResourceType.GROUP;
      case TRANSACTION -> ResourceType.TRANSACTIONAL_ID;
      case SHARE -> ResourceType.CLUSTER;
      case null -> ResourceType.CLUSTER;
    };
  }

  private @Nullable HostedCoordinators<?> coordinatorsOf(byte keyType) {
    CoordinatorType type = CoordinatorType.of(keyType);
    return type == null ? null : served.get(type);
  }

  /** Completes whether or not it worked: what there is then decides on the answer. */
  private CompletionStage<Void> createTopic(
      Call<FindCoordinatorRequest> call, CoordinatorTopic wanted) {
    var topic = wanted.creatable(image.get());
    var command = new Command.CreateTopics(new CreateTopicsRequest().topics(List.of(topic)));
    CompletionStage<Void> created =
        controller
            .submit(call.shard(), command)
            .thenAccept(answer -> answer.topics().forEach(FindCoordinatorHandler::logRefusal));
    Stages.onFailure(
        created, why -> log.warn("{} can't be created: {}", topic.name(), why.toString()));
    return Stages.settled(created);
  }

  private static void logRefusal(CreatableTopicResult result) {
    if (result.errorCode() != ErrorCode.NONE.code()
        && result.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
      log.warn("{} can't be created: {}", result.name(), result.errorMessage());
    }
  }

  private FindCoordinatorResponse answer(Call<FindCoordinatorRequest> call, List<String> refused) {
    FindCoordinatorRequest request = call.request();
    ListenerView view = new ListenerView(image.get(), listeners.listenerOf(call.connection()));
    if (call.version() >= FIRST_BATCHED_VERSION) {
      return new FindCoordinatorResponse()
          .coordinators(
              request.coordinatorKeys().stream()
                  .map(key -> refused.contains(key) ? denial(call, key) : find(view, call, key))
                  .toList());
    }
    Coordinator only =
        refused.isEmpty() ? find(view, call, request.key()) : denial(call, request.key());
    boolean isFound = only.errorCode() == ErrorCode.NONE.code();
    return new FindCoordinatorResponse()
        .errorCode(only.errorCode())
        // Kafka says so in words, too.
        .errorMessage(isFound ? ErrorCode.NONE.name() : only.errorMessage())
        .nodeId(only.nodeId())
        .host(only.host())
        .port(only.port());
  }

  private static Coordinator denial(Call<FindCoordinatorRequest> call, String key) {
    ResourceType type = resourceType(call.request());
    RefusedException refusal =
        type == ResourceType.CLUSTER ? Rights.refusal(type) : call.rights().denial(type, key);
    String alsoNeeded =
        switch (type) {
          case GROUP -> ". To consume with this group.id, the user needs READ instead";
          case TRANSACTIONAL_ID ->
              ". To produce with this transactional.id, the user needs WRITE instead";
          default -> "";
        };
    return refusal(key, refusal.error(), refusal.getMessage() + alsoNeeded);
  }

  private Coordinator find(ListenerView view, Call<FindCoordinatorRequest> call, String key) {
    byte keyType = call.request().keyType();
    if (isMalformed(call, key)) {
      return refusal(
          key,
          ErrorCode.INVALID_REQUEST,
          "a share key is group:topicId:partition, from version 6 on");
    }
    HostedCoordinators<?> coordinators = coordinatorsOf(keyType);
    if (coordinators != null) {
      return coordinatorOf(view, coordinators, key);
    }
    CoordinatorType type = CoordinatorType.of(keyType);
    return type == null
        ? refusal(key, ErrorCode.INVALID_REQUEST, "there is no key type " + keyType)
        : refusal(key, ErrorCode.UNSUPPORTED_VERSION, type + " is not coordinated here");
  }

  private Coordinator coordinatorOf(
      ListenerView view, HostedCoordinators<?> coordinators, String key) {
    var topic = view.image().topics().find(coordinators.topic().name());
    int leader = topic == null ? -1 : leaderOf(view, topic, coordinators.partitionOf(key));
    return view.nodes().stream()
        .filter(node -> node.broker().id() == leader)
        .findFirst()
        .map(
            node ->
                new Coordinator()
                    .key(key)
                    .nodeId(leader)
                    .host(node.endpoint().host())
                    .port(node.endpoint().port()))
        .orElseGet(
            () ->
                refusal(
                    key,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE.message()));
  }

  private int leaderOf(ListenerView view, TopicImage topic, int index) {
    var partition = topic.partition(index);
    return partition == null
        ? -1
        : view.successorOr(view.leaderOf(partition), controller.presumedSuccessor(topic, index));
  }

  private static Coordinator refusal(String key, ErrorCode error, String message) {
    return new Coordinator()
        .key(key)
        .nodeId(-1)
        .host("")
        .port(-1)
        .errorCode(error.code())
        .errorMessage(message);
  }
}
