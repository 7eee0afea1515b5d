package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.barnabas.broker.BrokerBudget;
import io.barnabas.broker.BrokerProcess;
import io.barnabas.broker.StartControl;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.real.SystemClock;
import io.barnabas.network.ProcessResources;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StrimziAgentTest {
  private static final String PASSWORD = "secret";

  @TempDir Path folder;

  @Test
  void onlyTheOperatorSeesTheStatesOfAStart() throws Exception {
    Path store = makeKeyStore();
    Map<String, String> settings = new HashMap<>();
    Map.of(
            "keystore.location",
            store.toString(),
            "keystore.password",
            PASSWORD,
            "truststore.location",
            store.toString(),
            "truststore.password",
            PASSWORD,
            "client.auth",
            "required")
        .forEach(
            (name, value) -> settings.put("listener.name.controlplane-9090.ssl." + name, value));
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (StrimziAgent agent = new StrimziAgent(config(settings), any, any);
        HttpClient operator = client(store, true);
        HttpClient stranger = client(store, false)) {
      String ready = agent.urls().getFirst() + "/v1/ready/";
      String state = agent.urls().getLast() + "/v1/broker-state/";
      assertThat(get(operator, state).body()).isEqualTo("{\"brokerState\":1}");
      assertThatIOException().isThrownBy(() -> get(stranger, state));

      CompletableFuture<Void> recovery = new CompletableFuture<>();
      agent.onRecovery(recovery);
      assertThat(get(operator, state).body()).isEqualTo("{\"brokerState\":2}");
      recovery.complete(null);
      assertThat(get(operator, state).body()).isEqualTo("{\"brokerState\":1}");
      assertThat(get(stranger, ready).statusCode()).isEqualTo(503);

      agent.ready();
      assertThat(get(operator, state).body()).isEqualTo("{\"brokerState\":3}");
      assertThat(get(stranger, ready).statusCode()).isEqualTo(204);
    }
  }

  @Test
  void aStartReportsItsRecovery() {
    List<CompletionStage<?>> recoveries = new CopyOnWriteArrayList<>();
    BrokerConfig config = config(Map.of("listeners", "PLAINTEXT://127.0.0.1:0"));

    BrokerProcess.start(
            BrokerBudget.of(config, ProcessResources.budget(1)),
            new StartControl(
                new CompletableFuture<>(), _ -> {}, recoveries::add, new SystemClock()))
        .stop();

    assertThat(recoveries).singleElement().matches(it -> it.toCompletableFuture().isDone());
  }

  private BrokerConfig config(Map<String, String> settings) {
    return BrokerConfig.parse(settings, new HostDefaults(1, folder.resolve("data").toString()));
  }

  private Path makeKeyStore() throws Exception {
    Path store = folder.resolve("node.p12");
    String keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    Process process =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "san=dns:localhost",
                "-keystore",
                store.toString(),
                "-storepass",
                PASSWORD)
            .start();
    assertThat(process.waitFor()).isZero();
    return store;
  }

  private static HttpClient client(Path file, boolean hasKey) throws Exception {
    KeyStore store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    KeyManagerFactory keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    SSLContext tls = SSLContext.getInstance("TLS");
    tls.init(hasKey ? keys.getKeyManagers() : null, trust.getTrustManagers(), null);
    return HttpClient.newBuilder().sslContext(tls).build();
  }

  private static HttpResponse<String> get(HttpClient client, String url)
      throws IOException, InterruptedException {
    return client.send(
        HttpRequest.newBuilder(URI.create(url)).build(), HttpResponse.BodyHandlers.ofString());
  }
}
