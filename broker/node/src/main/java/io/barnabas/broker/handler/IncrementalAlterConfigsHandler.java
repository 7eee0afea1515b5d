package io.barnabas.broker.handler;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.cluster.ImageWait;
import io.barnabas.broker.handler.mirror.MirrorRequests;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.security.SecurityValidator;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse.AlterConfigsResourceResponse;
import io.barnabas.protocol.mirror.MirrorWire;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/** Has the controller change single configs (KIP-339); log levels are changed here. */
public final class IncrementalAlterConfigsHandler
    implements ApiHandler<IncrementalAlterConfigsRequest> {
  private static final long IMAGE_TIMEOUT_MS = 10_000;

  private final ControllerClient controller;
  private final LongSupplier imageOffset;
  private final SecurityValidator security;
  private final BrokerLoggers loggers;

  public IncrementalAlterConfigsHandler(
      ControllerClient controller,
      SecurityValidator security,
      int nodeId,
      LongSupplier imageOffset) {
    this.imageOffset = imageOffset;
    this.loggers = BrokerLoggers.of(nodeId);
    this.controller = controller;
    this.security = security;
  }

  @Override
  public void handle(Call<IncrementalAlterConfigsRequest> call) {
    Sifted<AlterConfigsResource> resources =
        Sifted.of(
            call.request().resources(),
            it -> ConfigPermission.allows(call.rights(), it.resourceType(), it.resourceName()));
    List<AlterConfigsResourceResponse> answered = alterLoggers(call, resources.allowed());
    List<AlterConfigsResource> own =
        resources.allowed().stream()
            .filter(it -> security.isOwn(it.resourceType(), it.resourceName()))
            .toList();
    List<SecurityValidator.Edit> edits =
        own.stream()
            .flatMap(it -> it.configs().stream())
            .map(it -> new SecurityValidator.Edit(it.name(), it.configOperation(), it.value()))
            .toList();
    call.answer(
        security
            .validate(call.shard(), edits, false)
            .thenCompose(
                invalid -> {
                  List<AlterConfigsResourceResponse> refused = new ArrayList<>(answered);
                  resources
                      .refused()
                      .forEach(it -> refused.add(refusal(it, notAllowed(call.rights(), it))));
                  if (invalid.isPresent()) {
                    own.forEach(it -> refused.add(refusal(it, invalid.get())));
                    resources.allowed().removeAll(own);
                  }
                  return submit(call, call.request().resources(resources.allowed()), refused);
                }));
  }

  /** Takes the loggers out of the resources and answers for them. */
  private List<AlterConfigsResourceResponse> alterLoggers(
      Call<IncrementalAlterConfigsRequest> call, List<AlterConfigsResource> resources) {
    List<AlterConfigsResource> meant =
        resources.stream().filter(it -> BrokerLoggers.isMeant(it.resourceType())).toList();
    if (!meant.isEmpty()) {
      resources.removeIf(it -> BrokerLoggers.isMeant(it.resourceType()));
    }
    Map<String, Long> mentions =
        meant.stream()
            .collect(
                Collectors.groupingBy(AlterConfigsResource::resourceName, Collectors.counting()));
    return meant.stream()
        .map(it -> alterLogger(call, it, mentions.getOrDefault(it.resourceName(), 0L) > 1))
        .toList();
  }

  private AlterConfigsResourceResponse alterLogger(
      Call<IncrementalAlterConfigsRequest> call,
      AlterConfigsResource resource,
      boolean isRepeated) {
    try {
      if (isRepeated) {
        throw RefusedException.invalidRequest("Each resource must appear at most once.");
      }
      loggers.alter(resource, call.request().validateOnly(), call.principal());
      return success(resource);
    } catch (RefusedException e) {
      return refusal(resource, Failure.of(e));
    }
  }

  private CompletionStage<IncrementalAlterConfigsResponse> submit(
      Call<?> call,
      IncrementalAlterConfigsRequest request,
      List<AlterConfigsResourceResponse> refused) {
    // Log levels are needed most while there is no controller.
    if (request.resources().isEmpty() && !refused.isEmpty()) {
      return CompletableFuture.completedStage(
          new IncrementalAlterConfigsResponse().responses(refused));
    }
    MirrorRequests.audit(call.rights(), request);
    return controller
        .submit(call.shard(), new Command.IncrementalAlterConfigs(request))
        .thenCompose(answer -> onceVisible(call, answer))
        .exceptionally(recovery(failure -> refusal(request, Failure.of(failure))))
        .thenApply(answer -> answer.responses(Sifted.together(answer.responses(), refused)));
  }

  /** Whoever changes a mirror describes it next, so the response waits for this node's image. */
  private CompletionStage<IncrementalAlterConfigsResponse> onceVisible(
      Call<?> call, IncrementalAlterConfigsResponse answer) {
    return ImageWait.until(
            call.shard(),
            IMAGE_TIMEOUT_MS,
            () -> imageOffset.getAsLong() >= MirrorWire.offsetIn(answer))
        .thenApply(_ -> call.version() == 0 ? answer.unknownTaggedFields(List.of()) : answer);
  }

  private static IncrementalAlterConfigsResponse refusal(
      IncrementalAlterConfigsRequest request, Failure failure) {
    return new IncrementalAlterConfigsResponse()
        .responses(request.resources().stream().map(it -> refusal(it, failure)).toList());
  }

  private static AlterConfigsResourceResponse refusal(
      AlterConfigsResource resource, Failure failure) {
    return new AlterConfigsResourceResponse()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName())
        .errorCode(failure.error().code())
        .errorMessage(failure.message());
  }

  private static AlterConfigsResourceResponse success(AlterConfigsResource resource) {
    return new AlterConfigsResourceResponse()
        .resourceType(resource.resourceType())
        .resourceName(resource.resourceName())
        .errorMessage(null);
  }

  private static Failure notAllowed(Rights rights, AlterConfigsResource resource) {
    return Failure.of(
        ConfigPermission.refusal(rights, resource.resourceType(), resource.resourceName()));
  }
}
