package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.environment.text.UserProperties;
import io.barnabas.environment.text.UserText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A node's settings file and its folder {@code security}, for the commands that add nodes. */
public final class NodeFiles {
  private static final String ADMIN_PASSWORD = "admin";

  private final ServerSettings settings;
  private final SecurityFolder folder;

  public NodeFiles(Path file, Path home) throws IOException {
    if (!Files.isWritable(file)) {
      throw new ClientException("can't write to the settings " + file);
    }
    settings = ServerSettings.read(file, home);
    List<Path> logDirs = settings.config().storage().logDirs().stream().map(Path::of).toList();
    folder =
        new SecurityFolder(
            file.toAbsolutePath().normalize().resolveSibling("security"),
            home,
            Ownership.of(file, logDirs, null));
  }

  public Path file() {
    return settings.file();
  }

  public BrokerConfig config() {
    return settings.config();
  }

  /** The settings as they are written. */
  public Map<String, String> values() throws IOException {
    return UserProperties.read(file());
  }

  /** Whether {@code barnabas secure} has written the settings. */
  public boolean isSecured() {
    return settings.isSecured();
  }

  /**
   * Adds settings at the end of the file.
   *
   * @param areSecured whether they are those of a secured node
   * @param isObsolete the settings that are commented out besides those that are replaced
   */
  public void add(
      String command, Map<String, String> added, boolean areSecured, Predicate<String> isObsolete)
      throws IOException {
    String title =
        areSecured ? ServerSettings.TITLE + " and " + command : "# Written by " + command;
    settings.add(title, added, isObsolete, folder.owners());
  }

  /** Adds a name to the node's certificate, which a running node notices. */
  public void certify(String host) throws IOException, GeneralSecurityException {
    List<String> names = folder.certifiedHosts();
    if (!names.contains(host)) {
      folder.certify(Stream.concat(Stream.of(host), names.stream()).toList());
    }
  }

  private Stream<Path> shared() {
    return Stream.of(folder.authority(), folder.authorityKey(), folder.nodePasswords());
  }

  /** What another node needs for a folder of its own. */
  public Map<String, String> secrets() throws IOException {
    Map<String, String> secrets = new TreeMap<>();
    for (Path file : shared().toList()) {
      if (!Files.exists(file)) {
        throw new ClientException(
            file + " is missing. Run barnabas secure again, and restart the node");
      }
      secrets.put(file.getFileName().toString(), UserText.read(file));
    }
    secrets.put(
        ADMIN_PASSWORD,
        folder
            .password()
            .orElseThrow(() -> new ClientException(folder.nativeClient() + " has no password")));
    return secrets;
  }

  /** A client that logs in as the nodes do. It needs no file. */
  public static Cluster connect(String servers, Map<String, String> secrets) {
    return RunningCluster.connect(
        servers,
        Map.of("ssl.truststore.certificates", secret(secrets, "ca.pem")),
        secret(secrets, "node-passwords").strip().lines().findFirst().orElse(""));
  }

  private static String secret(Map<String, String> secrets, String name) {
    return Optional.ofNullable(secrets.get(name))
        .orElseThrow(() -> new ClientException("the token lacks " + name));
  }

  /**
   * Fills the folder from another node's {@link #secrets}, and returns the settings that name its
   * files.
   */
  public Map<String, String> install(Map<String, String> secrets, String host)
      throws IOException, GeneralSecurityException {
    Ownership owners = folder.owners();
    folder.create();
    owners.write(
        folder.authorityKey(),
        secret(secrets, "ca-key.pem").getBytes(StandardCharsets.UTF_8),
        owners.operator(),
        "rw-------");
    owners.write(
        folder.authority(),
        secret(secrets, "ca.pem").getBytes(StandardCharsets.UTF_8),
        owners.operator(),
        "rw-r--r--");
    folder.writeNodePasswords(secret(secrets, "node-passwords").strip().lines().toList());
    folder.certify(List.of(host));
    folder.writeClientFiles(secret(secrets, ADMIN_PASSWORD), folder.nameOf(folder.authority()));
    return Map.of(
        "ssl.keystore.location",
        folder.nameOf(folder.broker()).toString(),
        "ssl.truststore.location",
        folder.nameOf(folder.authority()).toString(),
        SecurityFiles.NODE_PASSWORDS,
        folder.nameOf(folder.nodePasswords()).toString());
  }

  /** The option with which tools log in as admin. */
  public String commandConfig() throws IOException {
    return " --command-config " + ShellWord.of(folder.nameOf(folder.javaClient()));
  }
}
