package io.barnabas.cli.container;

import io.barnabas.cli.secure.ContainerSecurity;
import io.barnabas.client.ClientException;
import io.barnabas.config.SecurityFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The container of our image in which {@code barnabas secure} runs. */
public final class InstalledImage implements ContainerSecurity.Image {
  /** The settings that securing a file writes or replaces. */
  private static final Pattern OF_SECURITY =
      Pattern.compile(
          "listener|^(sasl|ssl|security|advertised|authorizer|super)\\.|^(host\\.name|port)$");

  private final Container container;
  private final Path home;

  InstalledImage(Container container, Path home) {
    this.container = container;
    this.home = home;
  }

  /** Empty outside our image, and so for an archive that was unpacked in another container. */
  public static Optional<ContainerSecurity.Image> find() {
    Path home = Path.of(System.getProperty("barnabas.home", "."));
    return Files.exists(home.resolve("container/installed"))
        ? Optional.of(new InstalledImage(new Container(System.getenv(), Path.of("/")), home))
        : Optional.empty();
  }

  @Override
  public Path requireSecurityVolume() throws IOException {
    Path folder = container.path(SecurityFiles.CONTAINER_FOLDER);
    refusePod();
    if (!isLasting(folder.resolve("..").normalize().toRealPath().resolve(folder.getFileName()))) {
      throw new ClientException(
          ("the certificates and passwords would be lost with this container. Nothing was"
                  + " changed. Create the container again with -v barnabas-security:%s, and repeat"
                  + " this command")
              .formatted(SecurityFiles.CONTAINER_FOLDER));
    }
    return folder;
  }

  @Override
  public Map<String, String> requireLastingFile(Path file) throws IOException {
    refusePod();
    Optional<StartArguments> noted = StartArguments.noted(container);
    StartArguments arguments = noted.orElse(StartArguments.NONE);
    Optional<String> overridden =
        Stream.of(VariableNames.settings(container.variables()), arguments.overrides())
            .flatMap(it -> it.keySet().stream())
            .filter(OF_SECURITY.asPredicate())
            .findFirst();
    ContainerSettings started = settingsWith(arguments);
    String fault;
    if (!isLasting(file.toRealPath().resolve("..").normalize())) {
      fault = "the folder of " + file + " would be lost with this container";
    } else if (overridden.isPresent()) {
      fault =
          "this container's variables or arguments override " + overridden.get() + " in " + file;
    } else if (Files.exists(
        container.path(SecurityFiles.CONTAINER_FOLDER).resolve(SecurityFiles.MARK))) {
      fault = "this container is secured by its security volume";
    } else if (Files.exists(started.file()) && Files.isSameFile(started.file(), file)) {
      return started.values();
    } else if (noted.isPresent()) {
      fault = "this container starts on " + started.file() + ", not on " + file;
    } else {
      // The broker's container may get the file as its argument.
      return settingsWith(new StartArguments(file, Map.of())).values();
    }
    throw new ClientException(fault + ". Nothing was changed. Leave out --config");
  }

  private void refusePod() {
    if (container.isPod()) {
      throw new ClientException(
          "a pod keeps its secrets in Kubernetes. Nothing was changed. Set the Helm chart's values tls and auth: see docs/kubernetes.md."
              + " Under Strimzi, set tls and authentication for each listener of the Kafka resource");
    }
  }

  /** Takes a real path, because the mount table has the one behind the link /opt/barnabas. */
  private boolean isLasting(Path real) throws IOException {
    Path inside = Path.of("/").resolve(container.root().toRealPath().relativize(real));
    return Mount.named(container).stream()
        .anyMatch(it -> it.holds(inside) && !it.type().equals("tmpfs"));
  }

  @Override
  public Map<String, String> settings() throws IOException {
    return settingsWith(StartArguments.noted(container).orElse(StartArguments.NONE)).values();
  }

  private ContainerSettings settingsWith(StartArguments arguments) throws IOException {
    return new ContainerSettings(
        container,
        arguments.file(),
        home.resolve("config/server.properties"),
        arguments.overrides());
  }
}
