package io.barnabas.broker.controller;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.Listener;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.DescribeClusterResponse.DescribeClusterBroker;
import io.barnabas.protocol.metadata.RegisterControllerRecord;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/** Tells the cluster's id and its controllers to those who reach one directly (KIP-919). */
public final class DescribeControllerHandler implements ApiHandler<DescribeClusterRequest> {
  private static final byte BROKERS = 1;
  private static final byte CONTROLLERS = 2;

  private final int nodeId;
  private final String listener;
  private final List<Listener> advertised;
  private final IntSupplier activeController;
  private final Supplier<ClusterImage> image;

  /**
   * @param listener the name of the one by which controllers are reached
   * @param advertised this controller's listeners
   */
  public DescribeControllerHandler(
      int nodeId,
      String listener,
      List<Listener> advertised,
      IntSupplier activeController,
      Supplier<ClusterImage> image) {
    this.advertised = List.copyOf(advertised);
    this.listener = listener;
    this.activeController = activeController;
    this.nodeId = nodeId;
    this.image = image;
  }

  @Override
  public void handle(Call<DescribeClusterRequest> call) {
    if (!call.rights().allowOnCluster()) {
      call.answer(
          new DescribeClusterResponse()
              .errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code())
              .errorMessage(call.rights().clusterDenial().getMessage()));
      return;
    }
    if (call.request().endpointType() != CONTROLLERS) {
      call.answer(wrongEndpoint(call));
      return;
    }
    Map<Integer, DescribeClusterBroker> nodes = registered();
    nodes.putIfAbsent(nodeId, unregistered(call.connection().localAddress()));
    int active = activeController.getAsInt();
    DescribeClusterResponse response =
        new DescribeClusterResponse()
            .endpointType(CONTROLLERS)
            .clusterId(image.get().clusterId())
            .controllerId(nodes.containsKey(active) ? active : -1)
            .brokers(List.copyOf(nodes.values()));
    if (call.request().includeClusterAuthorizedOperations()) {
      response.clusterAuthorizedOperations(call.rights().operationsOnCluster());
    }
    call.answer(response);
  }

  /** Prefers the advertised name, because a certificate seldom has the IP address. */
  private DescribeClusterBroker unregistered(InetSocketAddress local) {
    return advertised.stream()
        .filter(
            it -> it.name().equals(listener) && !Listener.isWildcard(it.host()) && it.port() > 0)
        .map(it -> node(nodeId, it.host(), it.port()))
        .findFirst()
        .orElseGet(() -> node(nodeId, local.getAddress().getHostAddress(), local.getPort()));
  }

  /** Version 0 predates endpoint types and their errors. */
  private static DescribeClusterResponse wrongEndpoint(Call<DescribeClusterRequest> call) {
    byte type = call.request().endpointType();
    if (type != BROKERS) {
      return new DescribeClusterResponse()
          .errorCode(ErrorCode.UNSUPPORTED_ENDPOINT_TYPE.code())
          .errorMessage("Unsupported endpoint type " + type);
    }
    ErrorCode error =
        call.version() == 0 ? ErrorCode.INVALID_REQUEST : ErrorCode.MISMATCHED_ENDPOINT_TYPE;
    return new DescribeClusterResponse()
        .errorCode(error.code())
        .errorMessage(
            "The request was sent to an endpoint of type CONTROLLER, but it wants an endpoint of type BROKER. Use --bootstrap-controller with this address, or give the address of a broker listener");
  }

  private Map<Integer, DescribeClusterBroker> registered() {
    Map<Integer, DescribeClusterBroker> nodes = new TreeMap<>();
    for (RegisterControllerRecord controller : image.get().controllers().values()) {
      int id = controller.controllerId();
      controller.endPoints().stream()
          .filter(it -> it.name().equals(listener))
          .forEach(it -> nodes.put(id, node(id, it.host(), it.port())));
    }
    return nodes;
  }

  private static DescribeClusterBroker node(int id, String host, int port) {
    return new DescribeClusterBroker().brokerId(id).host(host).port(port);
  }
}
