package io.barnabas.console.history;

import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** Finds JDBC drivers in a folder of jars. */
final class Drivers {
  /**
   * Class loaders are reused, because a driver stays registered with the JVM forever. A loader per
   * connection would leak classes on every retry.
   */
  private static final Map<List<URI>, ClassLoader> LOADERS = new ConcurrentHashMap<>();

  private Drivers() {}

  /**
   * @param url the JDBC URL, with the scheme that this driver accepts
   */
  record Match(Driver driver, String url) {}

  /**
   * The MySQL and MariaDB drivers can replace each other, but each accepts only its own URL scheme,
   * so both schemes are tried.
   */
  static Optional<Match> find(Path folder, String url) throws SQLException {
    String sibling =
        url.startsWith("jdbc:mysql:")
            ? url.replaceFirst("mysql", "mariadb")
            : url.replaceFirst("^jdbc:mariadb:", "jdbc:mysql:");
    try {
      ServiceLoader<Driver> drivers = ServiceLoader.load(Driver.class, loader(folder));
      for (String candidate : List.of(url, sibling)) {
        for (Driver driver : drivers) {
          if (driver.acceptsURL(candidate)) {
            return Optional.of(new Match(driver, candidate));
          }
        }
      }
      return Optional.empty();
    } catch (IOException | ServiceConfigurationError e) {
      throw new SQLException("the drivers in " + folder + " can't be loaded: " + e, e);
    }
  }

  private static ClassLoader loader(Path folder) throws IOException {
    SortedMap<URI, URL> jars = new TreeMap<>();
    if (Files.isDirectory(folder)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, "*.jar")) {
        for (Path jar : found) {
          jars.put(jar.toUri(), jar.toUri().toURL());
        }
      }
    }
    return LOADERS.computeIfAbsent(
        List.copyOf(jars.keySet()),
        _ -> new URLClassLoader(jars.values().toArray(URL[]::new), Drivers.class.getClassLoader()));
  }
}
