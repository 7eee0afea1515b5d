package io.barnabas.broker.handler;

import static io.barnabas.broker.access.ApiPermissions.TO_ACT_AS_BROKER;
import static io.barnabas.broker.access.ApiPermissions.TO_SEE_CLUSTER;

import io.barnabas.broker.cluster.ActiveController;
import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Stages;
import io.barnabas.network.ProcessResources;
import io.barnabas.observability.BuildInfo;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.NodeFacts;
import io.barnabas.observability.status.TaskStatus;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;

/**
 * Handles requests for a {@link TaskStatus}. Clients can seldom reach a dedicated controller's
 * listener, so a broker forwards requests to it.
 *
 * @param isController whether this handler serves a controller listener, where only brokers are
 *     authorized
 * @param controllers empty if requests are not forwarded
 * @param findings lines of the status that only this node can detect
 * @param others handles all other DescribeCluster requests
 */
public record TaskStatusHandler(
    int nodeId,
    boolean isController,
    Optional<ActiveController> controllers,
    Supplier<List<String>> findings,
    NodeAlerts alerts,
    ApiHandler<DescribeClusterRequest> others)
    implements ApiHandler<DescribeClusterRequest> {
  private static final int TIMEOUT_MS = 5_000;

  @Override
  public void handle(Call<DescribeClusterRequest> call) {
    OptionalInt asked = TaskStatus.nodeAskedIn(call.request());
    boolean wantsAlerts = NodeAlerts.areAskedIn(call.request());
    Operation needed = isController || wantsAlerts ? TO_ACT_AS_BROKER : TO_SEE_CLUSTER;
    if (asked.isEmpty()) {
      others.handle(call);
    } else if (!call.rights().allowOnCluster(needed)) {
      call.answer(
          refusal(
              ErrorCode.CLUSTER_AUTHORIZATION_FAILED, "it needs " + needed + " on the cluster"));
    } else if (asked.getAsInt() == nodeId && wantsAlerts) {
      call.answer(alerts.response());
    } else if (asked.getAsInt() == nodeId) {
      var facts =
          new NodeFacts(
              BuildInfo.CURRENT.versionAndCommit(),
              ProcessResources.budget(1).descriptors(),
              ConsoleMemory.RESPONSE_BYTES);
      call.answer(facts.addTo(TaskStatus.ofThisProcess(findings.get()).response()));
    } else {
      passOn(call, asked.getAsInt());
    }
  }

  private void passOn(Call<DescribeClusterRequest> call, int controller) {
    Optional<InetSocketAddress> address = controllers.flatMap(it -> it.addressOf(controller));
    if (address.isEmpty()) {
      call.answer(refusal(ErrorCode.UNKNOWN_CONTROLLER_ID, "it is not a registered controller"));
      return;
    }
    RequestChannel channel =
        new RequestChannel(
            call.shard(),
            controllers.orElseThrow().transport(),
            address.get(),
            ChannelSettings.of("doctor"));
    // Kafka's controller treats this as an ordinary DescribeCluster.
    DescribeClusterRequest request =
        new DescribeClusterRequest()
            .unknownTaggedFields(call.request().unknownTaggedFields())
            .endpointType((byte) 2);
    Stages.whenDone(
        channel.ask(request, request.highestVersion(), DescribeClusterResponse.class, TIMEOUT_MS),
        (response, failure) -> {
          call.answer(
              failure != null
                  ? refusal(ErrorCode.NETWORK_EXCEPTION, "broker " + nodeId + " can't reach it")
                  : new DescribeClusterResponse()
                      .errorCode(response.errorCode())
                      .unknownTaggedFields(response.unknownTaggedFields()));
          channel.close();
        });
  }

  private static DescribeClusterResponse refusal(ErrorCode error, String message) {
    return new DescribeClusterResponse().errorCode(error.code()).errorMessage(message);
  }
}
