package io.barnabas.console.history;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A real MariaDB in an empty folder, with the old default character set latin1 and a single user,
 * ann.
 */
final class MariaDbServer implements AutoCloseable {
  static final Path PROGRAM = Path.of("/usr/sbin/mariadbd");
  static final HistoryAddress.Login LOGIN = new HistoryAddress.Login("ann", "p&w=1");

  private final Path folder;
  private final int port;
  private Process process;

  MariaDbServer(Path folder) throws IOException {
    this.folder = folder;
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      port = free.getLocalPort();
    }
    Process install =
        new ProcessBuilder(
                "mariadb-install-db",
                "--no-defaults",
                "--datadir=" + folder.resolve("data"),
                "--skip-test-db",
                "--innodb-log-file-size=4M",
                "--innodb-flush-method=nosync")
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("install.out").toFile())
            .start();
    if (install.onExit().join().exitValue() != 0) {
      throw new IOException(Files.readString(folder.resolve("install.out")));
    }
    Files.writeString(
        folder.resolve("init.sql"),
        """
        create database if not exists own;
        create user if not exists ann@'127.0.0.1' identified by 'p&w=1';
        grant all on *.* to ann@'127.0.0.1';
        """);
    process = launch();
  }

  private Process launch() throws IOException {
    Process started =
        new ProcessBuilder(
                PROGRAM.toString(),
                "--no-defaults",
                "--user=" + System.getProperty("user.name"),
                "--datadir=" + folder.resolve("data"),
                "--socket=" + folder.resolve("socket"),
                "--init-file=" + folder.resolve("init.sql"),
                "--bind-address=127.0.0.1",
                "--port=" + port,
                "--skip-name-resolve",
                "--character-set-server=latin1",
                "--innodb-log-file-size=4M")
            .redirectErrorStream(true)
            .start();
    StringBuilder said = new StringBuilder();
    BufferedReader output = started.inputReader();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      if (line.contains("ready for connections")) {
        return started;
      }
      said.append(line).append('\n');
    }
    throw new IOException("MariaDB did not start: " + said);
  }

  String url(String scheme, String database) {
    return "jdbc:%s://127.0.0.1:%d/%s".formatted(scheme, port, database);
  }

  void start() throws IOException {
    process = launch();
  }

  void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    kill();
  }
}
