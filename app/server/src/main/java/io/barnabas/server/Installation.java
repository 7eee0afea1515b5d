package io.barnabas.server;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.UsedFolders;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.log.folder.MetaProperties;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The directory that a release archive was unpacked into.
 *
 * @param kafkaData Apache Kafka's default log directory
 */
record Installation(Path home, Path kafkaData, UsedFolders used) {
  Installation(Path home) {
    this(home, Path.of("/tmp/kafka-logs"), UsedFolders.OF_USER);
  }

  /** Returns the default log directory. */
  Path data() {
    return home.resolve("data").normalize();
  }

  /**
   * Prevents an accidental start with no data at the old broker's address. That could happen to a
   * newly unpacked release, or with Kafka settings that rely on Kafka's default log directory.
   *
   * @return a warning instead of an exception, if the operator chose the default directory earlier
   *     and has since deleted it
   * @throws InvalidConfigException if the default directory does not exist and another installation
   *     has data
   */
  Optional<String> requireNoDataLeftBehind(BrokerConfig config) {
    List<Path> others = dataLeftBehind(config);
    if (others.isEmpty()) {
      return Optional.empty();
    }
    if (!Files.notExists(data())) {
      noteChoice();
      return Optional.empty();
    }
    String found =
        "log.dirs is not set, and another installation has data in %s. To use it, stop that broker and set log.dirs to it"
            .formatted(
                others.stream()
                    .distinct()
                    .sorted()
                    .map(Path::toString)
                    .collect(Collectors.joining(", ")));
    if (Files.exists(choice())) {
      return Optional.of(found + ". This broker starts with no data");
    }
    throw new InvalidConfigException(
        found + ". To start with no data, run mkdir " + ShellWord.of(data().toString()));
  }

  /** A container's security volume holds the mark, so it applies to data that is new too. */
  boolean isSecuredContainer() {
    return Files.isRegularFile(home.resolve("config/security").resolve(SecurityFiles.MARK));
  }

  private List<Path> dataLeftBehind(BrokerConfig config) {
    boolean usesDefault =
        !config.layers().statics().containsKey("log.dirs")
            && config.storage().logDirs().equals(List.of(data().toString()));
    List<Path> others = new ArrayList<>();
    if (usesDefault && isRelease(home)) {
      others.addAll(dataOfNeighbours());
    }
    if (usesDefault && !Files.exists(home.resolve("pom.xml"))) {
      others.addAll(dataServedAt(NodeDirectories.addressOf(config)));
    }
    if (usesDefault && !config.cluster().isAlone() && hasKafkaRunAs(config)) {
      others.add(kafkaData);
    }
    return others;
  }

  /** Finds the data that this user's brokers have served where this one would. */
  private List<Path> dataServedAt(String address) {
    return used.all().stream()
        .filter(
            it ->
                it.address().endsWith(address)
                    || (it.address().startsWith(":") && address.endsWith(it.address())))
        .map(it -> Path.of(it.folder()))
        .filter(it -> Files.exists(it.resolve(MetaProperties.FILE_NAME)))
        .toList();
  }

  /**
   * A marker file recording that the operator chose the default directory. It survives that
   * directory's deletion.
   */
  private Path choice() {
    return home.resolve(".own-data");
  }

  private void noteChoice() {
    try {
      Files.write(choice(), new byte[0]);
    } catch (IOException e) {
      // Harmless: a read-only installation just refuses to start again if its data is deleted.
    }
  }

  private boolean hasKafkaRunAs(BrokerConfig node) {
    try {
      return MetaProperties.read(new NioVolume(), kafkaData)
          .filter(it -> !node.namesNode() || it.nodeId() == node.nodeId())
          .isPresent();
    } catch (IOException e) {
      return Files.exists(kafkaData.resolve(MetaProperties.FILE_NAME));
    }
  }

  /**
   * Source checkouts and renamed copies don't count, because they are meant to be independent
   * brokers.
   */
  private static boolean isRelease(Path folder) {
    Path name = folder.toAbsolutePath().normalize().getFileName();
    return name != null && name.toString().matches("barnabas-\\d+\\.\\d+\\.\\d+(-SNAPSHOT)?");
  }

  private List<Path> dataOfNeighbours() {
    List<Path> found = new ArrayList<>();
    Path parent = home.toAbsolutePath().resolve("..").normalize();
    try (DirectoryStream<Path> neighbours = Files.newDirectoryStream(parent)) {
      for (Path neighbour : neighbours) {
        Path data = new Installation(neighbour).data();
        if (isRelease(neighbour)
            && Files.exists(neighbour.resolve("bin/barnabas"))
            && Files.exists(data.resolve(MetaProperties.FILE_NAME))) {
          found.add(data);
        }
      }
    } catch (IOException | DirectoryIteratorException e) {
      // The broker is not required to have permission to list its parent directory.
    }
    return found;
  }
}
