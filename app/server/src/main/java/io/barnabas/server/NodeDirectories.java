package io.barnabas.server;

import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.MountTable;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.log.directory.DirectorySurvey;
import io.barnabas.log.folder.MetaProperties;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What a broker's process checks and changes on its folders, apart from their content. */
record NodeDirectories(BrokerConfig config) {
  NodeDirectories {
    config.storage().logDirs().forEach(it -> requireBackslashesKept("log.dirs", it));
    requireBackslashesKept("metadata.log.dir", config.storage().metadataLogDir());
  }

  /**
   * A properties file turns {@code C:\data} into {@code C:data}. Windows finds that in the current
   * folder, so the data would depend on where the broker is started.
   */
  private static void requireBackslashesKept(String setting, String folder) {
    if (File.separatorChar == '\\' && folder.matches("(?s)[A-Za-z]:[^\\\\/].*|.*\\p{Cntrl}.*")) {
      throw new InvalidConfigException(
          "%s reads as %s, because a backslash is an escape in a properties file. Write the path with forward slashes, such as C:/kafka/data"
              .formatted(setting, folder.replaceAll("\\p{Cntrl}", "?")));
    }
  }

  private List<Path> logDirs() {
    return config.storage().logDirs().stream().map(Path::of).toList();
  }

  private Path metadataDir() {
    return Path.of(config.storage().metadataLogDir());
  }

  /** Those that hold data now. The others may be the bare mount points of absent disks. */
  List<Path> used() {
    return all().filter(it -> Files.exists(it.resolve(MetaProperties.FILE_NAME))).toList();
  }

  /** The first listener as {@code HOST:PORT}, without the host if it binds all interfaces. */
  static String addressOf(BrokerConfig config) {
    return Stream.concat(
            config.listeners().bound().stream(), config.listeners().controllers().stream())
        .map(it -> (Listener.isWildcard(it.host()) ? "" : it.host()) + ":" + it.port())
        .findFirst()
        .orElse(":0");
  }

  Stream<Path> all() {
    return Stream.concat(logDirs().stream(), Stream.of(metadataDir())).distinct();
  }

  /**
   * Checks the disks before the node waits for controllers, which may lack their disks too.
   *
   * @return warnings for the operator
   * @throws ForeignDirectoryException if the node has no data, but may have some elsewhere
   */
  List<String> requireDisks() {
    Volume volume = new NioVolume();
    // A survey may list every partition, so an ordinary start does without.
    if (!all().flatMap(it -> volume.mountOf(it).stream()).allMatch(Volume.Mount::isMounted)
        || logDirs().stream().noneMatch(it -> Files.exists(it.resolve(MetaProperties.FILE_NAME)))) {
      Optional<String> objection =
          DirectorySurvey.read(
                  volume, DirectorySurvey.ANY_NODE, logDirs(), Optional.of(metadataDir()))
              .objectionToBeginning();
      if (objection.isPresent()) {
        throw ForeignDirectoryException.missing(objection.get());
      }
    }
    return all().flatMap(it -> MountTable.OF_MACHINE.warning(it).stream()).toList();
  }

  /** Makes later starts expect the disks that are in use now. Returns warnings for the operator. */
  List<String> noteUse() {
    return used().stream()
        .flatMap(it -> MountTable.OF_MACHINE.noteUse(it, addressOf(config)).stream())
        .toList();
  }

  /** Closes records and logs to other users, if the umask closes new files to them. */
  void followUmask() {
    if (!Permissions.isUmaskClosed()) {
      return;
    }
    all().forEach(Permissions::closeFolder);
    if (config.objectStore().map(ObjectStoreConfig::location).orElse(null)
        instanceof ObjectStoreConfig.Folder(Path root)) {
      Permissions.closeFolder(root);
    }
    String logs = System.getProperty("barnabas.logs.dir", "");
    if (!logs.isEmpty()) {
      Permissions.closeLogFiles(Path.of(logs));
    }
  }
}
