package io.barnabas.cli.demo;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.metadata.ClusterView;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.Optional;

/** Finds the web console of a cluster. It takes the next port where one is taken. */
final class ConsolePage {
  private static final int PORTS = 20;
  private static final Duration PATIENCE = Duration.ofSeconds(5);

  private ConsolePage() {}

  /** The address of the console that a machine has for that cluster; empty if there is none. */
  static Optional<String> of(Cluster cluster, String host) throws InterruptedException {
    ClusterView view = cluster.describeAllTopics();
    String name = host.contains(":") ? "[" + host + "]" : host;
    try (HttpClient client = HttpClient.newBuilder().connectTimeout(PATIENCE).build()) {
      for (int wanted : view.nodes().keySet().stream().map(id -> portOf(cluster, id)).toList()) {
        for (int port = wanted; wanted > 0 && port < wanted + PORTS; port++) {
          String page = "http://" + name + ":" + port;
          if (answerOf(client, page + "/api/cluster").contains("\"" + view.clusterId() + "\"")) {
            return Optional.of(page);
          }
        }
      }
    } catch (HttpTimeoutException _) {
      return Optional.empty(); // that machine does not answer at all
    }
    return Optional.empty();
  }

  /** The port that a broker's console was to have; -1 for none. */
  private static int portOf(Cluster cluster, int broker) {
    var configs = new ConfigAdmin(cluster).describe(ConfigResource.broker(broker));
    return Integer.parseInt(ConfigAdmin.values(configs).getOrDefault("console.port", "-1"));
  }

  private static String answerOf(HttpClient client, String address)
      throws InterruptedException, HttpTimeoutException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address)).timeout(PATIENCE).build();
    try {
      return client.send(request, HttpResponse.BodyHandlers.ofString()).body();
    } catch (HttpTimeoutException e) {
      throw e;
    } catch (IOException _) {
      return ""; // nobody listens there, or somebody else
    }
  }
}
