package io.barnabas.cli.cluster.hosts;

import io.barnabas.cli.secure.SecureCommand;
import io.barnabas.client.ClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Packs an installation on this machine, without its data.
 *
 * @param home an unpacked archive, or a checkout that is built
 */
record Release(Path home) {
  private static final int BUFFER_BYTES = 1 << 16;
  private static final long REPORT_NS = 5_000_000_000L;

  /** The one that this tool is a part of. */
  static Release own() {
    return new Release(Path.of(System.getProperty("barnabas.home", ".")));
  }

  Release {
    home = home.toAbsolutePath().normalize();
    if (!Files.exists(assembly(home).resolve("libs/class-path"))) {
      throw new ClientException(home + " is not an unpacked archive of Barnabas");
    }
  }

  private static Path assembly(Path home) {
    return Files.exists(home.resolve("pom.xml")) ? home.resolve("app/cli/target/assembly") : home;
  }

  String config(String name) {
    return new TextFile(home.resolve("config").resolve(name)).readProperties();
  }

  /** Whether its certificate, if {@code barnabas secure} has made one, is valid for a host. */
  boolean certifies(String host) {
    try {
      return SecureCommand.hostsOf(home.resolve("config/security/broker.pem")).stream()
          .anyMatch(host::equalsIgnoreCase);
    } catch (IOException | GeneralSecurityException e) {
      throw new ClientException("can't read config/security/broker.pem: " + e, e);
    }
  }

  /**
   * Writes it as a tar file, which keeps the times by which the JVM knows the jars of its cache.
   *
   * @param progress hears every few seconds how many bytes are written
   */
  void pack(OutputStream out, LongConsumer progress) throws IOException {
    awaitStartUpCache();
    Process tar =
        new ProcessBuilder(command()).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (InputStream in = tar.getInputStream()) {
      transfer(in, out, progress);
    }
    if (tar.onExit().join().exitValue() != 0) {
      throw new ClientException("tar can't read all of " + home);
    }
  }

  /** A checkout makes its cache in the background. Hosts that got none would never have one. */
  private void awaitStartUpCache() throws IOException {
    Path script = home.resolve("build/assemble");
    if (!Files.exists(script)) {
      return;
    }
    Process assemble =
        new ProcessBuilder(script.toString(), "--unattended")
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (assemble.onExit().join().exitValue() != 0) {
      throw new ClientException(script + " has failed; the lines above say why");
    }
  }

  private List<String> command() {
    // In the Debian package, config is a link, and only the service may read its settings.
    List<String> command =
        new ArrayList<>(List.of("tar", "-cf", "-", "--exclude=server.properties"));
    command.addAll(
        List.of("--exclude=server.properties.dpkg-*", "-C", home.toString(), "bin", "config/."));
    if (Files.exists(home.resolve("drivers"))) {
      command.add("drivers");
    }
    command.addAll(List.of("-C", assembly(home).toString(), "libs", "runtime"));
    return command;
  }

  private static void transfer(InputStream in, OutputStream out, LongConsumer progress)
      throws IOException {
    byte[] buffer = new byte[BUFFER_BYTES];
    long sentBytes = 0;
    long reportedNs = System.nanoTime();
    for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
      out.write(buffer, 0, read);
      sentBytes += read;
      if (System.nanoTime() - reportedNs > REPORT_NS) {
        reportedNs = System.nanoTime();
        progress.accept(sentBytes);
      }
    }
  }
}
