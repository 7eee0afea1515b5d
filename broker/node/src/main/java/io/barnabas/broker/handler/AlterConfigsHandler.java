package io.barnabas.broker.handler;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.access.Sifted;
import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.broker.partition.Failure;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.broker.security.SecurityValidator;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ClusterState;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.AlterConfigsRequest;
import io.barnabas.protocol.message.AlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.AlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.AlterConfigsResponse;
import io.barnabas.protocol.message.AlterConfigsResponse.AlterConfigsResourceResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Has the controller replace all configs of topics and brokers. */
public final class AlterConfigsHandler implements ApiHandler<AlterConfigsRequest> {
  private final ControllerClient controller;
  private final SecurityValidator security;
  private final Supplier<ClusterImage> image;

  public AlterConfigsHandler(
      ControllerClient controller, SecurityValidator security, Supplier<ClusterImage> image) {
    this.image = image;
    this.controller = controller;
    this.security = security;
  }

  @Override
  public void handle(Call<AlterConfigsRequest> call) {
    Sifted<AlterConfigsResource> resources =
        Sifted.of(
            call.request().resources(),
            it -> ConfigPermission.allows(call.rights(), it.resourceType(), it.resourceName()));
    List<AlterConfigsResource> own =
        resources.allowed().stream()
            .filter(it -> security.isOwn(it.resourceType(), it.resourceName()))
            .toList();
    List<SecurityValidator.Edit> edits =
        own.stream()
            .flatMap(it -> it.configs().stream())
            .map(it -> new SecurityValidator.Edit(it.name(), it.value()))
            .toList();
    call.answer(
        security
            .validate(call.shard(), edits, !own.isEmpty())
            .thenCompose(
                invalid -> {
                  List<AlterConfigsResourceResponse> refused = new ArrayList<>();
                  resources
                      .refused()
                      .forEach(it -> refused.add(refusal(it, notAllowed(call.rights(), it))));
                  if (invalid.isPresent()) {
                    own.forEach(it -> refused.add(refusal(it, invalid.get())));
                    resources.allowed().removeAll(own);
                  }
                  return submit(
                      call.shard(), call.request().resources(resources.allowed()), refused);
                }));
  }

  /** Kafka's controllers would erase the state that a request does not name. */
  static void nameState(AlterConfigsResource resource, ClusterImage current) {
    if (resource.resourceType() == ConfigResource.Type.BROKER.id()
        && resource.resourceName().isEmpty()
        && !ClusterState.isKnownToControllers(current)) {
      Map<String, String> unnamed = ClusterState.settings(current, ConfigResource.ALL_BROKERS);
      resource.configs().forEach(it -> unnamed.remove(it.name()));
      List<AlterableConfig> all = new ArrayList<>(resource.configs());
      unnamed.forEach((name, value) -> all.add(new AlterableConfig().name(name).value(value)));
      resource.configs(all);
    }
  }

  private CompletionStage<AlterConfigsResponse> submit(
      Shard shard, AlterConfigsRequest request, List<AlterConfigsResourceResponse> refused) {
    request.resources().forEach(it -> nameState(it, image.get()));
    return controller
        .submit(shard, new Command.AlterConfigs(request))
        .exceptionally(recovery(failure -> refusal(request, Failure.of(failure))))
        .thenApply(answer -> answer.responses(Sifted.together(answer.responses(), refused)));
  }

  private static AlterConfigsResponse refusal(AlterConfigsRequest request, Failure failure) {
    return new AlterConfigsResponse()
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

  private static Failure notAllowed(Rights rights, AlterConfigsResource resource) {
    return Failure.of(
        ConfigPermission.refusal(rights, resource.resourceType(), resource.resourceName()));
  }
}
