package io.barnabas.cli.cluster.grow;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.secure.NodeFiles;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.client.ClientException;
import io.barnabas.environment.FileLockedException;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.ShellWord;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The node of this installation, which systemd or the start script runs. */
final class LocalNode {
  private static final Path PACKAGES_SETTINGS = Path.of("/etc/barnabas/server.properties");

  private final Path home =
      Path.of(System.getProperty("barnabas.home", ".")).toAbsolutePath().normalize();
  private final Path file;
  private final PrintStream out;

  /** With a settings file of its own, it may share the installation and its id with another. */
  private final boolean isOnlyNode;

  LocalNode(@Nullable Path config, Console console) {
    file = config == null ? home.resolve("config/server.properties") : config.toAbsolutePath();
    out = console.out();
    isOnlyNode = config == null;
  }

  /** Reads them anew. */
  NodeFiles files() throws IOException {
    return new NodeFiles(file, home);
  }

  private static boolean isService(Path settings) throws IOException {
    return settings.toRealPath().equals(PACKAGES_SETTINGS)
        && Files.exists(Path.of("/run/systemd/system"));
  }

  static String toolPrefix(NodeFiles files) throws IOException {
    return isService(files.file()) ? "sudo " : "bin/";
  }

  String restartAdvice() throws IOException {
    return isService(file)
        ? "sudo systemctl restart barnabas"
        : "while bin/kafka-server-stop.sh; do sleep 0.2; done; bin/kafka-server-start.sh -daemon "
            + ShellWord.of(file);
  }

  static void requireHostName(String host) {
    if (!host.matches("[A-Za-z0-9][A-Za-z0-9._-]*|[0-9A-Fa-f]*:[0-9A-Fa-f]*:[0-9A-Fa-f:.]*")
        || host.equals("0.0.0.0")) {
      throw new UsageException(
          "'%s' is no host name or address. Leave out ports, and put spaces between hosts"
              .formatted(host));
    }
  }

  /**
   * Refuses a name that nobody could use. An address behind a NAT need not be this machine's own.
   */
  static void requireOwn(String host) {
    try {
      var _ = InetAddress.getByName(host);
    } catch (UnknownHostException e) {
      throw new ClientException(
          "the name %s does not resolve here. Add it to the DNS or to /etc/hosts, or use an address"
              .formatted(host),
          e);
    }
  }

  /** Whether a name resolves to an address of this machine. */
  static boolean isOwn(String host) {
    try {
      for (InetAddress address : InetAddress.getAllByName(host)) {
        if (address.isLoopbackAddress() || NetworkInterface.getByInetAddress(address) != null) {
          return true;
        }
      }
      return false;
    } catch (IOException _) {
      return false;
    }
  }

  private List<Path> directories() throws IOException {
    var storage = files().config().storage();
    return Stream.concat(storage.logDirs().stream(), Stream.of(storage.metadataLogDir()))
        .distinct()
        .map(Path::of)
        .filter(LogDirectories::isFormatted)
        .toList();
  }

  /** The id under which this node has data of a cluster. */
  Optional<Integer> idIn(String clusterId) throws IOException {
    return directories().stream()
        .map(LogDirectories::metadata)
        .filter(it -> clusterId.equals(it.get("cluster.id")))
        .flatMap(it -> Stream.ofNullable(it.get("node.id")))
        .map(Integer::valueOf)
        .findFirst();
  }

  /** Refuses data of another cluster that has topics. */
  void requireNoTopics() throws IOException {
    for (Path directory : directories()) {
      try (Stream<Path> folders = Files.list(directory)) {
        Optional<String> topic =
            folders
                .filter(Files::isDirectory)
                .map(it -> it.getFileName().toString())
                .filter(it -> it.matches("(?!__|_schemas-).*-\\d+"))
                .findFirst();
        if (topic.isPresent()) {
          throw new ClientException(
              "nothing was changed, because %s has partitions of another cluster, such as %s. Stop that node, and move its data away"
                  .formatted(directory, topic.get()));
        }
      }
    }
  }

  /**
   * Stops a node that has begun a cluster of its own, as the Debian package's does, and puts its
   * data aside.
   */
  void reset() throws IOException, InterruptedException {
    List<Path> used = directories();
    if (isService(file)) {
      run("systemctl", "stop", "barnabas");
    } else if (isOnlyNode && !used.isEmpty()) {
      run("sh", "-c", "while bin/kafka-server-stop.sh \"$0\"; do sleep 0.2; done", byId());
    }
    for (Path directory : used) {
      try {
        new NioVolume().lock(directory.resolve(".lock")).close();
      } catch (FileLockedException e) {
        throw new ClientException(
            "nothing was changed, because a node runs on %s. Stop it first".formatted(directory),
            e);
      }
    }
    for (Path directory : used) {
      Path real = directory.toRealPath();
      Path aside =
          Files.createTempDirectory(real.resolveSibling(""), real.getFileName() + ".single.");
      // mv also works where the directory is a mount point.
      run(
          "find",
          real.toString(),
          "-mindepth",
          "1",
          "-maxdepth",
          "1",
          "!",
          "-name",
          "lost+found",
          "-exec",
          "mv",
          "{}",
          aside.toString(),
          ";");
      out.println("The data of the empty cluster that ran here is now in " + aside + ".");
    }
  }

  /** Does nothing if it runs. */
  void start() throws IOException, InterruptedException {
    if (isService(file)) {
      run("systemctl", "start", "barnabas");
    } else {
      run(
          "sh",
          "-c",
          "SIGNAL=0 bin/kafka-server-stop.sh \"$1\" > /dev/null || bin/kafka-server-start.sh -daemon \"$0\"",
          file.toString(),
          byId());
    }
  }

  private String byId() throws IOException {
    return "--node-id=" + files().config().nodeId();
  }

  String log() throws IOException {
    return isService(file) ? "journalctl -u barnabas" : home.resolve("logs/server.log").toString();
  }

  private void run(String... command) throws IOException, InterruptedException {
    Path output = Files.createTempFile("barnabas", ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(home.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (process.waitFor() != 0) {
        throw new ClientException(
            "%s has failed: %s"
                .formatted(
                    command[0].equals("sh") ? "the script" : String.join(" ", command),
                    new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip()));
      }
    } finally {
      Files.delete(output);
    }
  }
}
