package io.barnabas.broker.health;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.metadata.session.BrokerProbe.Result;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Tells a node that is cut off from one whose cluster has lost its controller. Both hear no
 * controller, but only the first may become unready. Confined to the home shard.
 */
final class CutOffCheck {
  private static final int WITNESSES = 3;
  private static final ChannelSettings SETTINGS = ChannelSettings.of("readiness");

  private final BrokerConfig config;
  private final Shard home;
  private final Transport transport;
  private final Supplier<CompletionStage<Long>> requests;
  private long requestsAtLoss = -1;
  private boolean wasReached;

  /**
   * @param requests counts the requests that have arrived at the broker's listeners
   */
  CutOffCheck(
      BrokerConfig config,
      Shard home,
      Transport transport,
      Supplier<CompletionStage<Long>> requests) {
    this.config = config;
    this.home = home;
    this.transport = transport;
    this.requests = requests;
  }

  void onControllerContact() {
    requestsAtLoss = -1;
    wasReached = false;
  }

  /**
   * Decides while no controller responds.
   *
   * @param peers what a probe has found of each other unfenced broker
   */
  CompletionStage<Boolean> isCutOff(Map<BrokerRegistration, Result> peers) {
    List<BrokerRegistration> witnesses =
        peers.keySet().stream()
            .filter(it -> peers.get(it) == Result.ALIVE)
            .limit(WITNESSES)
            .toList();
    List<Boolean> verdicts = new ArrayList<>();
    return Stages.all(witnesses, it -> seesThisFenced(it).thenAccept(verdicts::add))
        .thenCompose(_ -> requests.get())
        .thenApply(count -> isAlone(peers, count) || verdicts.contains(true));
  }

  /**
   * Whether all other brokers have fallen silent at once, and so have the clients. Any sign of life
   * since the loss, even a refused connection, shows that the fault is not this node's.
   */
  private boolean isAlone(Map<BrokerRegistration, Result> peers, long requestCount) {
    if (requestsAtLoss < 0) {
      requestsAtLoss = requestCount;
    }
    wasReached |=
        requestCount > requestsAtLoss
            || peers.values().stream().anyMatch(it -> it != Result.UNKNOWN);
    return !wasReached
        && peers.keySet().stream().filter(BrokerRegistration::isInService).count() > 1;
  }

  /** Only an active controller fences, so such a peer proves that the cluster has gone on. */
  private CompletionStage<Boolean> seesThisFenced(BrokerRegistration peer) {
    Endpoint endpoint = peer.endpoint(config.interBrokerListener());
    if (endpoint == null || !config.cluster().isBroker()) {
      return CompletableFuture.completedStage(false);
    }
    var address = InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port());
    var channel = new RequestChannel(home, transport, address, SETTINGS);
    return channel
        .ask(
            new MetadataRequest().topics(List.of()),
            MetadataResponse.class,
            SETTINGS.setupTimeoutMs())
        .handle(
            outcome(
                (response, _) -> {
                  channel.close();
                  return response != null
                      && lists(response, peer.id())
                      && !lists(response, config.nodeId());
                }));
  }

  private static boolean lists(MetadataResponse response, int broker) {
    return response.brokers().stream().anyMatch(it -> it.nodeId() == broker);
  }
}
