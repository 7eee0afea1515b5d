package io.barnabas.console.history;

import io.barnabas.environment.real.SecretFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Properties;

/**
 * Where the history is kept.
 *
 * @param url a JDBC address, empty for an embedded database
 * @param drivers a folder with the jars of drivers, for any but the embedded one
 * @param file of the embedded database, without its ending
 * @param cluster whose history it is, where several share the database; else empty
 */
public record HistoryAddress(String url, Path drivers, Path file, Login login, String cluster) {
  /** A database user; empty where the address names it. */
  public record Login(String user, String password) {
    public static final Login NONE = new Login("", "");

    @Override
    public String toString() {
      return user;
    }
  }

  public HistoryAddress(String url, Path drivers, Path file) {
    this(url, drivers, file, Login.NONE, "");
  }

  /** Whether there may be something to read; opening an embedded database creates it. */
  public boolean exists() {
    return !url.isEmpty() || Files.exists(embeddedFile());
  }

  /** Whether the folder has a driver for the address. */
  public boolean hasDriver() throws SQLException {
    return url.isEmpty() || Drivers.find(drivers, url).isPresent();
  }

  HistoryAddress embedded() {
    return new HistoryAddress("", drivers, file);
  }

  private Path embeddedFile() {
    return Path.of(file + ".mv.db");
  }

  Connection connect() throws SQLException {
    if (url.isEmpty()) {
      // No compaction at close: that of H2 2.3.232 can take the file back to an earlier state.
      Connection embedded =
          DriverManager.getConnection(
              "jdbc:h2:file:%s;CACHE_SIZE=1024;DB_CLOSE_ON_EXIT=FALSE;MAX_COMPACT_TIME=0"
                  .formatted(file.toAbsolutePath()));
      // It has the addresses of webhooks and mail servers, with their passwords.
      SecretFiles.restrict(embeddedFile());
      return embedded;
    }
    Drivers.Match match =
        Drivers.find(drivers, url)
            .orElseThrow(
                () -> new SQLException("there is no driver for it: put its jar into " + drivers));
    try {
      return match.driver().connect(match.url(), properties());
    } catch (SQLException | RuntimeException e) {
      // Drivers repeat the address, and with it a password.
      throw new SQLException(String.valueOf(e.getMessage()).replace(match.url(), toString()));
    }
  }

  /** Without timeouts, a server that vanishes holds its connection for ever. */
  private Properties properties() {
    Properties properties = new Properties();
    if (!login.user().isEmpty()) {
      properties.setProperty("user", login.user());
      properties.setProperty("password", login.password());
    }
    if (Tables.isMySql(url)) {
      properties.setProperty("connectTimeout", "5000");
      properties.setProperty("socketTimeout", "60000");
      // Kafka Eagle creates its database, so its files may name one that is not there.
      properties.setProperty("createDatabaseIfNotExist", Boolean.toString(!cluster.isEmpty()));
    } else if (url.startsWith("jdbc:postgresql:")) {
      properties.setProperty("connectTimeout", "5");
      properties.setProperty("socketTimeout", "60");
    }
    properties.keySet().removeIf(name -> url.matches("(?s).*[?&]" + name + "=.*"));
    return properties;
  }

  /** Without what may be a password. */
  @Override
  public String toString() {
    return url.isEmpty()
        ? file.toString()
        : url.replaceFirst("[?;].*", "").replaceFirst("//.*@", "//");
  }
}
