package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.Cluster;
import io.barnabas.environment.text.ShellWord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Parses the options that say which machines a cluster has, and how they are reached. */
final class HostsOptions {
  private static final String FOLDER = "barnabas-node";

  @Option(
      names = "--hosts",
      paramLabel = "FILE",
      description = "The machines, one a line: [user@]host [zookeeper] [setting=value]...")
  private @Nullable Path hosts;

  @Option(
      names = "--folder",
      paramLabel = "PATH",
      description =
          "Where Barnabas is on each of them. Default: barnabas-node, in the home folder.")
  private String folder = FOLDER;

  @Option(
      names = "--ssh",
      paramLabel = "COMMAND",
      description = "ssh with options, as 'ssh -p 2222'.")
  private String ssh = "ssh";

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "How long a node may take to start, stop or catch up. Default: 600.")
  private int timeoutSeconds = 600;

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description = "A properties file with settings for the client.")
  private @Nullable Path commandConfig;

  /** The options that the next command needs to reach the same nodes. */
  String asTyped() {
    return typed("--hosts", hosts, "")
        + typed("--folder", folder, FOLDER)
        + typed("--ssh", ssh, "ssh")
        + typed("--command-config", commandConfig, "");
  }

  private static String typed(String option, @Nullable Object value, String usual) {
    return value == null || usual.equals(value.toString())
        ? ""
        : " " + option + " " + ShellWord.of(value);
  }

  void requireNoHosts() {
    if (hosts != null) {
      throw new UsageException("--hosts and --token exclude each other");
    }
  }

  @Nullable Path commandConfig() {
    return commandConfig;
  }

  Duration timeout() {
    return Duration.ofSeconds(timeoutSeconds);
  }

  Fleet fleet(Console console) {
    if (hosts == null) {
      throw new UsageException("--hosts is missing: a file with one host name a line");
    }
    Ssh shell = new Ssh(List.of(ssh.strip().split("\\s+", -1)), folder.replaceFirst("^~/", ""));
    return new Fleet(
        new HostsFile(new TextFile(hosts)), shell, this::client, timeout(), console.out());
  }

  private Cluster client(List<Installation> nodes) {
    if (commandConfig == null && nodes.stream().anyMatch(Installation::isSecured)) {
      throw new UsageException(
          "the cluster is secured: --command-config is missing, as config/security/client.properties");
    }
    return client(
        nodes.stream().flatMap(node -> node.address().stream()).collect(Collectors.joining(",")));
  }

  Cluster client(String brokers) {
    return ClientSettings.cluster(brokers, commandConfig);
  }
}
