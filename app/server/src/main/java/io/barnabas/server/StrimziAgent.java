package io.barnabas.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Stages;
import io.barnabas.http.Exchange;
import io.barnabas.http.HttpServer;
import io.barnabas.http.ServerLimits;
import io.barnabas.http.Site;
import io.barnabas.network.ProcessResources;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/**
 * Stands in for Strimzi's Kafka Agent, which reads the internals of Kafka's broker. The operator
 * asks it before restarting a pod that is not ready, and spares a pod that is recovering its logs.
 */
final class StrimziAgent implements AutoCloseable {
  private static final int READINESS_PORT = 8080;
  private static final int STATE_PORT = 8443;
  private static final int CONNECTIONS = 16;

  /** Every node has this listener's certificate, and the operator's passes its client check. */
  private static final String LISTENER = "CONTROLPLANE-9090";

  // The values of Kafka's BrokerState.
  private static final int STARTING = 1;
  private static final int RECOVERY = 2;
  private static final int RUNNING = 3;

  private final HttpServer readiness;
  private final HttpServer states;
  private volatile boolean isRecovering;
  private volatile boolean isRunning;

  /** Whether the start script of the image for Strimzi has started this process. */
  static boolean isWanted() {
    return Boolean.getBoolean("barnabas.strimzi");
  }

  static Optional<StrimziAgent> of(BrokerConfig config) {
    return isWanted()
        ? Optional.of(
            new StrimziAgent(
                config,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), READINESS_PORT),
                new InetSocketAddress(STATE_PORT)))
        : Optional.empty();
  }

  StrimziAgent(BrokerConfig config, InetSocketAddress forKubelet, InetSocketAddress forOperator) {
    var tls = new TlsContext(() -> TlsSettings.from(name -> config.textOf(LISTENER, name)));
    if (!tls.canListen()) {
      throw new InvalidConfigException("Strimzi's listener " + LISTENER + " has no certificate");
    }
    readiness = serve(forKubelet, Optional.empty(), "/v1/ready", this::sendReadiness);
    states =
        serve(
            forOperator,
            Optional.of(new HttpServer.Tls(tls, true)),
            "/v1/broker-state",
            this::sendState);
  }

  private static HttpServer serve(
      InetSocketAddress address,
      Optional<HttpServer.Tls> tls,
      String path,
      HttpServer.Handler handler) {
    Set<String> paths = Set.of(path, path + "/");
    HttpServer server =
        HttpServer.bind(
            "Strimzi's agent", address.getAddress().getHostAddress(), address.getPort(), tls);
    server.start(
        exchange -> {
          if (paths.contains(exchange.head().path())) {
            handler.handle(exchange);
          } else {
            exchange.sendText(404, "this port has only " + path);
          }
        },
        Site.DIRECT,
        ServerLimits.of(ProcessResources.budget(1)).withConnections(CONNECTIONS),
        paths);
    return server;
  }

  /** Of the readiness check and of the state. */
  List<String> urls() {
    return List.of(readiness.url(), states.url());
  }

  void onRecovery(CompletionStage<?> recovery) {
    isRecovering = true;
    Stages.whenDone(recovery, (_, _) -> isRecovering = false);
  }

  /** As in Kafka, the node stays ready from now on, even while the controllers are down. */
  void ready() {
    isRunning = true;
  }

  private void sendReadiness(Exchange exchange) throws IOException {
    if (isRunning) {
      exchange.send(204);
    } else {
      exchange.sendText(503, "the node is starting");
    }
  }

  private void sendState(Exchange exchange) throws IOException {
    int state = isRunning ? RUNNING : isRecovering ? RECOVERY : STARTING;
    byte[] json = ("{\"brokerState\":" + state + "}").getBytes(UTF_8);
    exchange.send(200, "application/json", ByteBuffer.wrap(json));
  }

  @Override
  public void close() {
    readiness.close();
    states.close();
  }
}
