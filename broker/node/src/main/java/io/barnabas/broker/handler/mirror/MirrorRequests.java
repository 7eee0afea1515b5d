package io.barnabas.broker.handler.mirror;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;
import static io.barnabas.broker.access.ApiPermissions.TO_COPY_TOPICS;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorAnswer;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorDescription;
import io.barnabas.protocol.mirror.MirrorDescription.Part;
import io.barnabas.protocol.mirror.MirrorProgress;
import io.barnabas.protocol.mirror.MirrorQuestion;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles the mirroring requests that do not go to the controller. Runs on the connection's shard.
 *
 * @param progress returns the progress of a link's partitions that this broker leads
 * @param reports returns the reports of the links that this broker coordinates
 */
public record MirrorRequests(
    BiFunction<Shard, String, CompletionStage<List<MirrorProgress>>> progress,
    Supplier<List<LinkReport>> reports,
    Cuts cuts,
    Answers answers) {
  /**
   * Used by a node without the mirroring feature, which can describe only what is in the metadata.
   */
  public static final MirrorRequests NONE =
      new MirrorRequests(
          (_, _) -> CompletableFuture.completedStage(List.of()),
          List::of,
          (_, _, _) -> notHere(),
          (_, _, _) -> notHere());

  /** Carries out a failback or a recovery. */
  @FunctionalInterface
  public interface Cuts {
    CompletionStage<?> run(Shard asker, String link, MirrorCommand command);
  }

  /** Handles requests that inspect a link's two clusters. */
  @FunctionalInterface
  public interface Answers {
    CompletionStage<? extends MirrorAnswer> answer(
        Shard asker, String link, MirrorQuestion question);
  }

  private static <T> CompletionStage<T> notHere() {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.POLICY_VIOLATION, "Send this to a broker."));
  }

  /**
   * Changing a link needs Alter as well as AlterConfigs, because a link creates topics and ACLs.
   * For describing links ClusterAction is enough, because brokers query each other.
   */
  public static boolean areAllowed(Rights rights) {
    return rights.operationOn(ResourceType.CLUSTER) == Operation.ALTER_CONFIGS
        ? rights.allowOnCluster(TO_COPY_TOPICS) && rights.allowOnCluster()
        : rights.coverCluster(TO_ACT_AS_BROKER) || rights.allowOnCluster();
  }

  private static void requireAllowed(Rights rights) {
    if (!areAllowed(rights)) {
      throw rights.operationOn(ResourceType.CLUSTER) == Operation.ALTER_CONFIGS
              && !rights.coverCluster(TO_COPY_TOPICS)
          ? rights.denial(TO_COPY_TOPICS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
          : rights.clusterDenial();
    }
  }

  /**
   * Handles a request for exactly one link resource. The limit of one bounds the response size.
   *
   * @return false, with nothing done, for any other request
   */
  public boolean describe(Call<DescribeConfigsRequest> call, ClusterImage image) {
    List<DescribeConfigsResource> asked = call.request().resources();
    if (asked.size() != 1 || asked.getFirst().resourceType() != MirrorWire.RESOURCE_TYPE) {
      return false;
    }
    call.answer(
        describe(call, image, asked.getFirst())
            .thenApply(it -> new DescribeConfigsResponse().results(List.of(it))));
    return true;
  }

  private CompletionStage<DescribeConfigsResult> describe(
      Call<?> call, ClusterImage image, DescribeConfigsResource resource) {
    var result =
        new DescribeConfigsResult()
            .resourceType(resource.resourceType())
            .resourceName(resource.resourceName());
    Shard asker = call.shard();
    return Stages.attempt(
            () -> {
              requireAllowed(call.rights());
              return MirrorWire.question(resource)
                  .map(
                      it ->
                          answers
                              .answer(asker, resource.resourceName(), it)
                              .thenApply(MirrorWire::entries))
                  .orElseGet(
                      () -> description(asker, image, resource).thenApply(MirrorWire::entries));
            })
        .thenApply(result::configs)
        .exceptionally(
            Failure.told(
                why -> {
                  // INVALID_REQUEST is reserved for nodes that do not know the resource type.
                  boolean isInvalid = why.error() == ErrorCode.INVALID_REQUEST;
                  ErrorCode error = isInvalid ? ErrorCode.UNSUPPORTED_VERSION : why.error();
                  return result.errorCode(error.code()).errorMessage(why.message());
                }));
  }

  private CompletionStage<MirrorDescription> description(
      Shard asker, ClusterImage image, DescribeConfigsResource resource) {
    String name = resource.resourceName();
    List<String> keys = resource.configurationKeys();
    Predicate<Part> wants = part -> keys == null || keys.isEmpty() || keys.contains(part.name());
    Predicate<String> isMeant = link -> name.equals(MirrorWire.ALL_LINKS) || name.equals(link);
    List<MirrorLink> links =
        MirrorLink.all(image).stream().filter(it -> isMeant.test(it.name())).toList();
    List<MirrorProgress> led = new ArrayList<>();
    CompletionStage<?> gathered = CompletableFuture.completedStage(true);
    if (wants.test(Part.PROGRESS)) {
      for (MirrorLink link : links) {
        gathered =
            gathered.thenCompose(_ -> progress.apply(asker, link.name())).thenAccept(led::addAll);
      }
    }
    return gathered.thenApply(
        _ ->
            new MirrorDescription(
                wants.test(Part.LINKS)
                    ? links.stream().map(MirrorLink::describe).toList()
                    : List.of(),
                wants.test(Part.TOPICS)
                    ? MirrorTopic.all(image).stream()
                        .filter(it -> isMeant.test(it.link()))
                        .map(MirrorTopic::describe)
                        .toList()
                    : List.of(),
                led,
                wants.test(Part.REPORTS)
                    ? reports.get().stream().filter(it -> isMeant.test(it.link())).toList()
                    : List.of()));
  }

  /**
   * Runs a failback, recovery or rewind that is the only resource in its request.
   *
   * @return false, with nothing done, for any other request
   */
  public boolean cut(Call<IncrementalAlterConfigsRequest> call) {
    IncrementalAlterConfigsRequest request = call.request();
    MirrorCommand command =
        request.resources().size() != 1 || request.validateOnly()
            ? null
            : commandIn(request.resources().getFirst());
    if (!(command instanceof MirrorCommand.Failback
        || command instanceof MirrorCommand.Recover
        || command instanceof MirrorCommand.Rewind)) {
      return false;
    }
    String link = request.resources().getFirst().resourceName();
    var result =
        new AlterConfigsResourceResponse()
            .resourceType(MirrorWire.RESOURCE_TYPE)
            .resourceName(link);
    call.answer(
        Stages.attempt(
                () -> {
                  requireAllowed(call.rights());
                  audit(call.rights(), request);
                  return cuts.run(call.shard(), link, command)
                      .thenApply(_ -> result.errorMessage(null));
                })
            .exceptionally(
                Failure.explained((code, why) -> result.errorCode(code).errorMessage(why)))
            .thenApply(it -> new IncrementalAlterConfigsResponse().responses(List.of(it))));
    return true;
  }

  /** Has each mirror command of a request audited, unless it fails. */
  public static void audit(Rights rights, IncrementalAlterConfigsRequest request) {
    for (AlterConfigsResource resource : request.resources()) {
      MirrorCommand command = request.validateOnly() ? null : commandIn(resource);
      if (command != null) {
        rights.expectMirrorChange(resource.resourceName(), command.toString());
      }
    }
  }

  private static @Nullable MirrorCommand commandIn(AlterConfigsResource resource) {
    try {
      return resource.resourceType() == MirrorWire.RESOURCE_TYPE
          ? MirrorWire.command(resource)
          : null;
    } catch (RefusedException leftToTheController) {
      return null;
    }
  }
}
