package io.barnabas.cli;

import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that say how to reach a cluster for administration. */
public final class ConnectionOptions {
  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "A broker of the cluster, or several separated by commas. Required.")
  private @Nullable String bootstrapServer;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the client.")
  private @Nullable Path commandConfig;

  /**
   * A client of the cluster; connects when it is asked something.
   *
   * @throws UsageException if no broker is named
   */
  public Cluster cluster() {
    return cluster(Map.of());
  }

  /**
   * A client of the cluster, with settings that a file may change.
   *
   * @throws UsageException if no broker is named
   */
  public Cluster cluster(Map<String, String> settings) {
    return cluster(settings, bootstrapServer);
  }

  Cluster controllers(String addresses) {
    if (bootstrapServer != null) {
      throw new UsageException(
          "name the cluster by one of --bootstrap-server and --bootstrap-controller");
    }
    Cluster cluster = cluster(Map.of(), addresses);
    try {
      cluster.useControllers();
      return cluster;
    } catch (ClientException e) {
      cluster.close();
      throw e;
    }
  }

  private Cluster cluster(Map<String, String> defaults, @Nullable String addresses) {
    ClientProperties merged =
        new ClientProperties(defaults)
            .overriddenBy(ClientSettings.merged(commandConfig, List.of()).values());
    if (addresses == null) {
      throw new UsageException(
          "--bootstrap-server is missing, as --bootstrap-server localhost:9092");
    }
    ClientProperties located = merged.overriddenBy(Map.of("bootstrap.servers", addresses));
    return Cluster.of(located, "barnabas-cli");
  }

  /** As {@link #cluster()}; without a file it uses the {@link OwnLogin} where that fits. */
  public Cluster clusterWithOwnLogin() {
    return cluster(
        commandConfig == null && bootstrapServer != null ? OwnLogin.at(bootstrapServer) : Map.of());
  }
}
