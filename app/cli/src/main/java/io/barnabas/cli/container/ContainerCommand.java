package io.barnabas.cli.container;

import io.barnabas.cli.ClientSettings;
import io.barnabas.cli.Console;
import io.barnabas.cli.PropertyLine;
import io.barnabas.cli.Tool;
import io.barnabas.cli.cluster.grow.ClusterLayout;
import io.barnabas.cli.provision.ProvisionCommand;
import io.barnabas.cli.secure.ContainerSecurity;
import io.barnabas.cli.storage.LogDirectories;
import io.barnabas.cli.storage.StorageCommand;
import io.barnabas.client.ClientException;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.UserText;
import io.barnabas.environment.text.UserTextException;
import io.barnabas.log.directory.DirectorySurvey;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The part of {@code bin/container-entrypoint} that writes the settings and formats new storage.
 */
@Command(
    name = "container-entrypoint",
    description = "Start a broker as KAFKA_* and KAFKA_CFG_* say.")
public final class ContainerCommand implements Callable<Integer> {
  /** The default of the apache/kafka image, so that controllers without a configured id agree. */
  private static final String DEFAULT_CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";

  private final Console console;
  private final Container container;
  private final Path home;

  @Option(
      names = "--write",
      description = "Where the settings go. Left out, only the first log directory is printed.")
  private @Nullable Path target;

  @Option(names = "--no-format", hidden = true)
  private boolean skipsFormat;

  /**
   * Set if an earlier step already wrote the settings file. Later edits and storage formatting then
   * take precedence over the variables.
   */
  @Option(names = "--configured", hidden = true)
  private boolean isConfigured;

  @Option(names = "--override", paramLabel = "NAME=VALUE")
  private List<String> overrides = new ArrayList<>();

  @Parameters(arity = "0..1", paramLabel = "server.properties")
  private @Nullable Path named;

  /**
   * @param root the root of the container's file system
   * @param home the installation directory
   */
  public ContainerCommand(Console console, Map<String, String> variables, Path root, Path home) {
    this.console = console;
    this.container = new Container(variables, root);
    this.home = home;
  }

  public static void main(String[] arguments) {
    Path home = Path.of(System.getProperty("barnabas.home", "."));
    Tool.main(
        console -> new ContainerCommand(console, System.getenv(), Path.of("/"), home), arguments);
  }

  @Override
  public Integer call() {
    try {
      ContainerSettings settings =
          new ContainerSettings(
              isConfigured ? new Container(Map.of(), container.root()) : container,
              named,
              home.resolve("config/server.properties"),
              ClientSettings.parse(overrides));
      BrokerConfig config = BrokerConfig.parse(settings.values(), new HostDefaults(1, "data"));
      if (target == null) {
        console.out().println(config.storage().logDirs().getFirst());
        return 0;
      }
      ContainerSecurity security =
          new ContainerSecurity(container.path(SecurityFiles.CONTAINER_FOLDER));
      Map<String, String> values =
          isConfigured ? settings.values() : security.applyTo(settings.values());
      ContainerSecurity.requireEncryptionKept(settings.ofFile(), values);
      write(target, values);
      if (!isConfigured) {
        new StartArguments(named, ClientSettings.parse(overrides)).note(container);
      }
      if (skipsFormat) {
        return 0;
      }
      writeProvisioning(target, values);
      settings.warnings().forEach(it -> console.err().println("Warning: " + it));
      console.out().println("Data is kept in " + String.join(", ", config.storage().logDirs()));
      return format(target, config, settings.scramUsers());
    } catch (UserTextException | InvalidConfigException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new ClientException(
          "can't write the settings; TMPDIR names the folder for them: " + e, e);
    }
  }

  /**
   * Checks the declared topics and users, and leaves them beside the settings. The entry point
   * applies them when the broker runs, at the address in a second file.
   */
  private void writeProvisioning(Path settings, Map<String, String> values) throws IOException {
    Path declared = Path.of(settings + ".yaml");
    Files.deleteIfExists(declared);
    String name = "BARNABAS_PROVISION";
    String file = container.variables().getOrDefault(name + "_FILE", "");
    // Unlike other values, this one keeps the indentation of its first line.
    String text =
        file.isBlank()
            ? container.variables().getOrDefault(name, "")
            : UserText.read(container.path(file));
    if (!text.isBlank()) {
      ProvisionCommand.check(text, name);
      Listener own =
          new ClusterLayout(BrokerConfig.parse(values, new HostDefaults(1, "data"))).interBroker();
      Files.writeString(
          Path.of(settings + ".server"),
          new BrokerAddress(own.host().isEmpty() ? "localhost" : own.host(), own.port())
              .toString());
      Files.writeString(declared, text);
    }
  }

  /** Writes through a temporary file, which makes the result readable only by its owner. */
  static void write(Path file, Map<String, String> settings) throws IOException {
    Path whole = Files.createTempFile(file.toAbsolutePath().getParent(), "barnabas", ".new");
    Files.writeString(
        whole,
        settings.entrySet().stream()
            .map(it -> PropertyLine.of(it.getKey(), it.getValue()))
            .collect(Collectors.joining()));
    Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
  }

  private int format(Path file, BrokerConfig config, List<String> users) {
    if (config.cluster().zooKeeper().isPresent()) {
      if (!users.isEmpty()) {
        console
            .err()
            .println(
                "Warning: with ZooKeeper, KAFKA_CLIENT_USERS are for PLAIN only. Create SCRAM users with kafka-configs.sh");
      }
      return 0;
    }
    Optional<String> id =
        Stream.of("CLUSTER_ID", "KAFKA_CLUSTER_ID", "KAFKA_KRAFT_CLUSTER_ID")
            .flatMap(name -> container.get(name).stream())
            .findFirst();
    boolean isSkipped =
        container.get("KAFKA_SKIP_KRAFT_STORAGE_INIT").orElse("").matches("(?i)true|yes|1")
            || container.get(ContainerSettings.CLUSTER).isPresent();
    // Other nodes generate a cluster id or fetch it from the controllers.
    boolean needsId =
        config.cluster().isController()
            && (config.cluster().hasFixedVoters()
                || !users.isEmpty()
                || container.get("KAFKA_INITIAL_CONTROLLERS").isPresent());
    boolean hadData = isFormatted(config, id);
    boolean isComplete = hadData && !LogDirectories.hasLostMetadataLog(config);
    if (isComplete || isSkipped || (id.isEmpty() && !needsId)) {
      return 0;
    }
    List<String> arguments =
        new ArrayList<>(
            List.of(
                "format",
                "--ignore-formatted",
                "--config=" + file,
                "--cluster-id=" + id.orElse(DEFAULT_CLUSTER_ID)));
    users.forEach(user -> arguments.add("--add-scram=" + user));
    container
        .get("KAFKA_INITIAL_CONTROLLERS")
        .ifPresent(voters -> arguments.add("--initial-controllers=" + voters));
    int status = Tool.run(StorageCommand::create, console, arguments.toArray(String[]::new));
    // Kubernetes never starts a pod without its volumes, so there an empty volume is a replaced
    // one.
    if (status == 0 && !hadData && !container.isPod()) {
      config.storage().logDirs().stream().map(Path::of).forEach(ContainerCommand::markFormatted);
    }
    return status;
  }

  /**
   * Marks a directory as auto-formatted. It may have been empty only because the container was
   * started without its volume.
   */
  private static void markFormatted(Path directory) {
    try {
      if (LogDirectories.isFormatted(directory)) {
        new NioVolume()
            .replace(directory.resolve(DirectorySurvey.AUTO_FORMATTED), ByteBuffer.allocate(0));
      }
    } catch (IOException e) {
      throw new ClientException("can't write to " + directory + ": " + e, e);
    }
  }

  /**
   * Whether any directory is formatted. An empty directory beside a formatted one is a new or
   * missing disk, which the broker handles.
   */
  private boolean isFormatted(BrokerConfig config, Optional<String> id) {
    List<Path> formatted =
        Stream.concat(
                config.storage().logDirs().stream(), Stream.of(config.storage().metadataLogDir()))
            .map(Path::of)
            .filter(LogDirectories::isFormatted)
            .toList();
    for (Path directory : formatted) {
      String stored = LogDirectories.metadata(directory).get("cluster.id");
      if (stored != null && !isSameId(id.orElse(stored), stored)) {
        String conflict =
            "%s belongs to the cluster %s, but CLUSTER_ID is %s"
                .formatted(directory, stored, id.orElseThrow());
        if (!isConfigured) {
          throw new ClientException(conflict);
        }
        // Testcontainers for Go formats with a random id, regardless of the CLUSTER_ID that it
        // sets.
        console.err().println("Warning: " + conflict);
      }
    }
    return !formatted.isEmpty();
  }

  /**
   * Also compares the decoded ids: older Kafka releases re-encoded an id before storing it, which
   * can change its ending.
   */
  private static boolean isSameId(String given, String stored) {
    try {
      return given.equals(stored)
          || Arrays.equals(
              Base64.getUrlDecoder().decode(given), Base64.getUrlDecoder().decode(stored));
    } catch (IllegalArgumentException notBase64) {
      return false;
    }
  }
}
