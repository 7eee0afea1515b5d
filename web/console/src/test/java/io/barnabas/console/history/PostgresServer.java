package io.barnabas.console.history;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A real PostgreSQL on an empty folder. It refuses to run as root, so it becomes nobody then. */
public final class PostgresServer implements AutoCloseable {
  /** Where Debian's package has the programs; they are not on the path there. */
  private static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  private final Path programs;
  private final Path folder;
  private final int port;

  private PostgresServer(Path programs, Path folder, int port) {
    this.programs = programs;
    this.folder = folder;
    this.port = port;
  }

  /** The folder of its programs, null if it is not installed. */
  public static @Nullable Path programs() throws IOException {
    List<Path> folders = new ArrayList<>();
    for (String folder : System.getenv("PATH").split(":", -1)) {
      folders.add(Path.of(folder));
    }
    if (Files.isDirectory(DEBIAN)) {
      try (Stream<Path> versions = Files.list(DEBIAN)) {
        versions.map(version -> version.resolve("bin")).forEach(folders::add);
      }
    }
    for (Path folder : folders) {
      if (Files.isExecutable(folder.resolve("initdb"))) {
        // Only some of them may have a link on the path.
        return folder.resolve("initdb").toRealPath().getParent();
      }
    }
    return null;
  }

  public static PostgresServer start(Path programs) throws IOException {
    Path folder = Files.createTempDirectory("postgres");
    if (isRoot()) {
      Files.setOwner(
          folder,
          folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName("nobody"));
    }
    int port;
    try (ServerSocket free = new ServerSocket(0)) {
      port = free.getLocalPort();
    }
    PostgresServer server = new PostgresServer(programs, folder, port);
    server.run("initdb", "-D", folder + "/data", "-A", "trust", "-U", "castle", "--no-sync");
    server.run(
        "pg_ctl",
        "start",
        "-w",
        "-D",
        folder + "/data",
        "-l",
        folder + "/log",
        "-o",
        "-p "
            + port
            + " -k "
            + folder
            + " -c listen_addresses=localhost -c fsync=off -c wal_level=logical");
    return server;
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  private void run(String program, String... arguments) throws IOException {
    List<String> command = new ArrayList<>();
    if (isRoot()) {
      command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups"));
    }
    command.add(programs.resolve(program).toString());
    command.addAll(List.of(arguments));
    Path output = Files.createTempFile(program, ".out");
    try {
      Process process =
          new ProcessBuilder(command)
              .directory(folder.toFile())
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (process.waitFor() != 0) {
        throw new IOException(program + " failed: " + Files.readString(output));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    } finally {
      Files.delete(output);
    }
  }

  /** Where it listens on this machine. Its only user is called castle. */
  public int port() {
    return port;
  }

  /** Has it do what the SQL says. */
  public void run(String sql) throws IOException {
    run("psql", "-h", folder.toString(), "-p", "" + port, "-U", "castle", "-c", sql, "postgres");
  }

  String url() {
    return "jdbc:postgresql://localhost:" + port + "/postgres?user=castle";
  }

  void restart() throws IOException {
    run(
        "pg_ctl",
        "restart",
        "-w",
        "-m",
        "immediate",
        "-D",
        folder + "/data",
        "-l",
        folder + "/log");
  }

  @Override
  public void close() throws IOException {
    run("pg_ctl", "stop", "-m", "immediate", "-D", folder + "/data");
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
