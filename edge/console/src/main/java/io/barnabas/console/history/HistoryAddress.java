package io.barnabas.console.history;

import io.barnabas.environment.real.SecretFiles;
import java.io.IOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.ServiceLoader;

/**
 * Where the history is kept.
 *
 * @param url a JDBC address, empty for an embedded database
 * @param drivers a folder with the jars of drivers, for any but the embedded one
 * @param file of the embedded database, without its ending
 */
public record HistoryAddress(String url, Path drivers, Path file) {
  Connection connect() throws SQLException {
    if (url.isEmpty()) {
      Connection embedded =
          DriverManager.getConnection(
              "jdbc:h2:file:%s;CACHE_SIZE=1024;DB_CLOSE_ON_EXIT=FALSE"
                  .formatted(file.toAbsolutePath()));
      // It has the addresses of webhooks and mail servers, with their passwords.
      SecretFiles.restrict(Path.of(file + ".mv.db"));
      return embedded;
    }
    for (Driver driver : ServiceLoader.load(Driver.class, loader())) {
      Connection database = driver.acceptsURL(url) ? driver.connect(url, new Properties()) : null;
      if (database != null) {
        return database;
      }
    }
    throw new SQLException("there is no driver for it: put its jar into " + drivers);
  }

  private ClassLoader loader() throws SQLException {
    List<URL> jars = new ArrayList<>();
    if (Files.isDirectory(drivers)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(drivers, "*.jar")) {
        for (Path jar : found) {
          jars.add(jar.toUri().toURL());
        }
      } catch (MalformedURLException e) {
        throw new IllegalStateException(e);
      } catch (IOException e) {
        throw new SQLException("the drivers in " + drivers + " can't be read", e);
      }
    }
    return new URLClassLoader(jars.toArray(URL[]::new), HistoryAddress.class.getClassLoader());
  }

  /** Without what may be a password. */
  @Override
  public String toString() {
    return url.isEmpty()
        ? file.toString()
        : url.replaceFirst("[?;].*", "").replaceFirst("//.*@", "//");
  }
}
