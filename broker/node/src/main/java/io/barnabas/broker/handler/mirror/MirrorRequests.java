package io.barnabas.broker.handler.mirror;

import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.Call;
import io.barnabas.environment.Shard;
import io.barnabas.environment.task.Stages;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResult;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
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
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What a node itself does for mirroring requests, once their permissions are checked. Any shard may
 * call, and stages complete on it.
 *
 * @param progress of the partitions of a link that it leads
 * @param reports of the links that it coordinates
 */
public record MirrorRequests(
    BiFunction<Shard, String, CompletionStage<List<MirrorProgress>>> progress,
    Supplier<List<LinkReport>> reports,
    Cuts cuts,
    Answers answers) {
  /** Of a node that is no broker. */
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

  /** Looks at a link's clusters. */
  @FunctionalInterface
  public interface Answers {
    CompletionStage<? extends MirrorAnswer> answer(
        Shard asker, String link, MirrorQuestion question);
  }

  private static <T> CompletionStage<T> notHere() {
    return CompletableFuture.failedStage(
        new RefusedException(ErrorCode.POLICY_VIOLATION, "Send this to a broker."));
  }

  public CompletionStage<DescribeConfigsResult> describe(
      Shard asker, ClusterImage image, DescribeConfigsResource resource) {
    var result =
        new DescribeConfigsResult()
            .resourceType(resource.resourceType())
            .resourceName(resource.resourceName());
    return Stages.attempt(
            () ->
                MirrorWire.question(resource)
                    .map(
                        it ->
                            answers
                                .answer(asker, resource.resourceName(), it)
                                .thenApply(MirrorWire::entries))
                    .orElseGet(
                        () -> description(asker, image, resource).thenApply(MirrorWire::entries)))
        .thenApply(result::configs)
        .exceptionally(
            Failure.told(
                why -> {
                  // That code is left to nodes that do not know the resource type.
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

  /** Audits a request's commands, and runs it unless it is for the controller. */
  public Optional<CompletionStage<?>> serve(Call<?> call, IncrementalAlterConfigsRequest request) {
    for (AlterConfigsResource resource : request.resources()) {
      MirrorCommand command = request.validateOnly() ? null : commandIn(resource);
      if (command != null) {
        call.rights().noteChange("mirror " + resource.resourceName() + ": " + command);
        if (request.resources().size() == 1
            && (command instanceof MirrorCommand.Failback
                || command instanceof MirrorCommand.Recover
                || command instanceof MirrorCommand.Rewind)) {
          return Optional.of(
              CompletableFuture.completedStage(command)
                  .thenCompose(it -> cuts.run(call.shard(), resource.resourceName(), it)));
        }
      }
    }
    return Optional.empty();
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
