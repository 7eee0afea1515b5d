package io.barnabas.broker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Tasks;
import io.barnabas.environment.Transport;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a node that has lost its disk from founding a second cluster. Its settings may still name
 * only itself as controller, but the nodes that joined it since keep calling its address.
 */
final class FormerPeers implements Transport.FrameHandler {
  /** A leader calls a silent voter every second, and brokers look for a controller more often. */
  private static final long LISTEN_MS = 2_500;

  /** Only the members of a cluster use this client id; a node that wants to join does not. */
  private static final Pattern MEMBER = Pattern.compile("raft-(?:client-)?(\\d+)");

  /** The client id follows the API key, its version and the correlation id. */
  private static final int CLIENT_ID_AT = 8;

  private final CompletableFuture<Optional<String>> caller = new CompletableFuture<>();

  private FormerPeers() {}

  /** Listens at the controller's address for a while, and fails if a cluster's member calls. */
  static CompletionStage<Void> requireNone(BrokerConfig config, Shard home, Network network) {
    FormerPeers peers = new FormerPeers();
    OpenListeners listeners = new OpenListeners();
    listeners.serve();
    return listeners
        .open(config.listeners().controllers(), network, _ -> _ -> peers)
        .thenComposeAsync(
            _ -> {
              new Tasks(home)
                  .timer("former peers", () -> peers.caller.complete(Optional.empty()))
                  .runIn(LISTEN_MS);
              return peers.caller;
            },
            home)
        .thenComposeAsync(found -> listeners.close().thenApply(_ -> found), home)
        .thenAcceptAsync(found -> found.ifPresent(FormerPeers::refuse), home);
  }

  private static void refuse(String caller) {
    throw new InvalidConfigException(
        "This node has no data and would found a new cluster, but node %s of an existing one calls it. To join that cluster again, list its controllers in controller.quorum.bootstrap.servers. To found a new one, stop the other nodes first"
            .formatted(caller));
  }

  @Override
  public void onFrame(Exchange exchange) {
    Matcher member = MEMBER.matcher(clientIdOf(exchange.frame()));
    if (member.matches()) {
      String host = exchange.connection().remoteAddress().getHostString();
      caller.complete(Optional.of(member.group(1) + " (" + host + ")"));
    }
    exchange.complete();
    exchange.connection().close("this node is starting");
  }

  private static String clientIdOf(ByteBuffer frame) {
    int start = frame.position() + CLIENT_ID_AT + Short.BYTES;
    int length = start <= frame.limit() ? frame.getShort(start - Short.BYTES) : -1;
    return length < 0 || length > frame.limit() - start
        ? ""
        : UTF_8.decode(frame.slice(start, length)).toString();
  }

  @Override
  public void onClosed() {}
}
