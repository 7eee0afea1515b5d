package io.barnabas.cli.container;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.barnabas.cli.Console;
import io.barnabas.security.tls.JdkTls;
import io.barnabas.security.tls.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * Deletes broken pods that block a rollout, and runs until stopped. Kubernetes 1.35.0 to 1.35.3
 * replace no pod of a StatefulSet while any pod is unready, so neither an upgrade nor a rollback
 * can repair that pod.
 */
@Command(
    name = "replace-pods",
    hidden = true,
    description = "For the Helm chart: delete the broken pods that block a roll.")
public final class ReplacePodsCommand implements Callable<Integer> {
  private static final Duration PAUSE = Duration.ofSeconds(5);
  private static final int TIMEOUT_MS = 10_000;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Console console;

  @Option(names = "--api-server", paramLabel = "URL", required = true)
  private String server = "";

  @Option(
      names = "--account",
      paramLabel = "FOLDER",
      required = true,
      description = "With the files token and ca.crt.")
  private Path account = Path.of("");

  @Option(names = "--namespace", required = true)
  private String namespace = "";

  @Parameters(paramLabel = "STATEFULSET", arity = "1..*")
  private List<String> sets = List.of();

  public ReplacePodsCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    Map<String, String> trust =
        Map.of(
            "ssl.truststore.type",
            "PEM",
            "ssl.truststore.location",
            account.resolve("ca.crt").toString());
    SSLSocketFactory tls = JdkTls.load(TlsSettings.from(trust::get)).socketFactory();
    while (true) {
      for (String set : sets) {
        try {
          unblock(tls, set);
        } catch (IOException e) {
          console.err().println("Checking the pods of " + set + " failed, retrying: " + e);
        }
      }
      Thread.sleep(PAUSE);
    }
  }

  private void unblock(SSLSocketFactory tls, String name) throws IOException {
    String pods = "/api/v1/namespaces/" + namespace + "/pods/";
    JsonNode set =
        send(tls, "GET", "/apis/apps/v1/namespaces/" + namespace + "/statefulsets/" + name, null);
    int replicas = set.at("/spec/replicas").asInt();
    if (set.at("/status/readyReplicas").asInt() >= replicas) {
      return;
    }
    List<JsonNode> found = new ArrayList<>();
    for (int number = 0; number < replicas; number++) {
      found.add(send(tls, "GET", pods + name + "-" + number, null));
    }
    Optional<JsonNode> broken = new Rollout(set, found).podToReplace();
    if (broken.isPresent()) {
      String pod = broken.get().at("/metadata/name").asText();
      String uid = broken.get().at("/metadata/uid").asText();
      send(tls, "DELETE", pods + pod, Map.of("preconditions", Map.of("uid", uid)));
      console.err().println("Deleted " + pod + ", which was not ready and had an old template.");
    }
  }

  /**
   * Returns a {@code MissingNode} if the object does not exist. Reads the token on every call,
   * because the kubelet rotates it.
   */
  private JsonNode send(SSLSocketFactory tls, String method, String path, @Nullable Object body)
      throws IOException {
    var http =
        (HttpsURLConnection) URI.create(server + path).toURL().openConnection(Proxy.NO_PROXY);
    http.setSSLSocketFactory(tls);
    http.setConnectTimeout(TIMEOUT_MS);
    http.setReadTimeout(TIMEOUT_MS);
    http.setRequestMethod(method);
    http.setRequestProperty("Accept", "application/json");
    http.setRequestProperty(
        "Authorization", "Bearer " + Files.readString(account.resolve("token")).strip());
    if (body != null) {
      http.setRequestProperty("Content-Type", "application/json");
      http.setDoOutput(true);
      try (OutputStream out = http.getOutputStream()) {
        out.write(JSON.writeValueAsBytes(body));
      }
    }
    if (http.getResponseCode() == HttpURLConnection.HTTP_NOT_FOUND) {
      http.disconnect();
      return MissingNode.getInstance();
    }
    try (InputStream in = http.getInputStream()) {
      return JSON.readTree(in);
    }
  }
}
