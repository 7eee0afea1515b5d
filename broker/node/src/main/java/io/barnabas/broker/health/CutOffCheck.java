package io.barnabas.broker.health;

import static io.barnabas.environment.Stages.outcome;

import io.barnabas.config.BrokerConfig;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Transport;
import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.BrokerRegistration.Endpoint;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.channel.RequestChannel;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Tells a node that is cut off from one whose cluster has lost its controller. Both hear no
 * controller, but only the first may become unready. Confined to the home shard.
 */
record CutOffCheck(BrokerConfig config, Shard home, Transport transport) {
  private static final ChannelSettings SETTINGS = ChannelSettings.of("readiness");

  /** Asks brokers that respond. A node that reaches none may be the last survivor. */
  CompletionStage<Boolean> isCutOff(List<BrokerRegistration> witnesses) {
    return Stages.gather(witnesses, this::seesThisFenced).thenApply(all -> all.contains(true));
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
