package io.barnabas.cli.secure;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.LastRun;
import io.barnabas.config.Listener;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.text.UserText;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Secures containers, whose settings are made anew from their variables at each start. So {@code
 * barnabas secure} changes no settings there. It puts a CA and a password on a volume, and the
 * entry point secures the settings of each container that mounts the volume.
 */
public final class ContainerSecurity {
  /** The container in which {@code barnabas secure} runs. */
  public interface Image {
    /**
     * Returns the security folder.
     *
     * @throws ClientException if the folder would not outlive the container
     */
    Path requireSecurityVolume() throws IOException;

    /**
     * Returns the settings with which the container would start on a file.
     *
     * @throws ClientException if changes to the file would be lost, overridden or ignored
     */
    Map<String, String> requireLastingFile(Path file) throws IOException;

    /** Returns the settings of the container's variables, arguments and mounted file. */
    Map<String, String> settings() throws IOException;
  }

  private final Path folder;

  /** Lists the names that certificates get besides those in the settings, one on each line. */
  private final Path mark;

  public ContainerSecurity(Path folder) {
    this.folder = folder;
    this.mark = folder.resolve(SecurityFiles.MARK);
  }

  /**
   * Fills the volume, and keeps an existing CA and password.
   *
   * @param user the broker's user; if null, the owner of the data
   */
  void enable(Map<String, String> settings, List<String> hosts, @Nullable String user)
      throws IOException, GeneralSecurityException {
    BrokerConfig config = parse(settings);
    securedSettings(config).requireProtectedMetadata();
    securedSettings(config).requireApplicable();
    Ownership owners =
        Ownership.inContainer(Files.createDirectories(folder), logDirs(config), user);
    SecurityFolder files = new SecurityFolder(folder, folder, owners);
    List<String> names = hosts.isEmpty() && Files.exists(mark) ? namedHosts() : hosts;
    var _ = files.renewAuthority();
    var _ = files.issue(names); // creates the CA, and tries the names
    files.ensureNodePassword();
    owners.give(files.authorityKey(), owners.service(), "rw-------");
    files.writeClientFiles(
        files.password().orElseGet(SecurityFolder::newPassword), Path.of("security/ca.pem"));
    owners.write(mark, String.join("\n", names).getBytes(UTF_8), owners.service(), "rw-r--r--");
    markExistingData(config);
  }

  /**
   * Returns the settings with TLS, SCRAM and ACLs if the volume is filled, and otherwise unchanged.
   * The certificate is new at each start, so it covers whatever the node advertises by then.
   */
  public Map<String, String> applyTo(Map<String, String> settings) {
    // A folder that can't be read may be filled.
    if (Files.notExists(mark)) {
      return settings;
    }
    try {
      BrokerConfig config = parse(settings);
      SecuredSettings secured = securedSettings(config);
      secured.requireApplicable();
      SecurityFolder files = files();
      String password =
          files
              .password()
              .orElseThrow(() -> new IOException(files.nativeClient() + " has no password"));
      Identity node =
          files.issueFromExisting(Stream.concat(namedHosts().stream(), hostsOf(config)).toList());
      Map<String, String> all = new TreeMap<>(settings);
      all.keySet().removeIf(ServerSettings.OBSOLETE.asMatchPredicate());
      all.putAll(secured.all(password));
      // A volume of 0.7.0 gets that file at the next barnabas secure.
      if (Files.exists(files.nodePasswords())) {
        SecuredSettings.addNodeLogin(all, config, files.nodePasswords());
      }
      all.put("ssl.keystore.key", node.keyPem());
      all.put("ssl.keystore.certificate.chain", node.certificatePem());
      all.put("ssl.truststore.location", files.authority().toString());
      return all;
    } catch (IOException | GeneralSecurityException e) {
      throw new ClientException(
          ("can't use the security volume at %s (%s). Its files must be complete, and belong to"
                  + " the broker's user: run barnabas secure again in a container with this volume"
                  + " and the data")
              .formatted(folder, e.getMessage()),
          e);
    }
  }

  /**
   * Refuses an unencrypted listener that variables or arguments put into a secured file. Such
   * variables are often left over in a Compose file.
   */
  public static void requireEncryptionKept(Map<String, String> file, Map<String, String> merged) {
    if (!isSecured(file)) {
      return;
    }
    String protocols = "listener.security.protocol.map";
    String own =
        Objects.equals(file.get(protocols), merged.get(protocols))
            ? file.getOrDefault("listeners", "PLAINTEXT://")
            : "";
    for (Listener listener : OpenListeners.unencrypted(parse(merged))) {
      if (Stream.of(own.toUpperCase(Locale.ROOT).split(",", -1))
          .noneMatch(it -> it.strip().startsWith(listener.name() + "://"))) {
        throw new ClientException(
            ("barnabas secure has secured this container's settings file, but its variables or"
                    + " arguments make the listener %s unencrypted. Remove those for listeners and"
                    + " %s. If you want that listener, set both in the file")
                .formatted(listener, protocols));
      }
    }
  }

  private static boolean isSecured(Map<String, String> settings) {
    return settings.getOrDefault("ssl.truststore.location", "").endsWith("/security/ca.pem");
  }

  /**
   * Makes a broker on this data refuse to start without security, even before it has run with it.
   * One record is enough, so a failed disk beside a healthy one is no error.
   */
  static void markExistingData(BrokerConfig config) {
    List<Path> logDirs = logDirs(config).stream().filter(Files::isDirectory).toList();
    Volume volume = new NioVolume();
    int failures = 0;
    for (Path logDir : logDirs) {
      try {
        LastRun.read(volume, logDir).secured().write(volume, logDir);
        Path file = logDir.resolve(LastRun.FILE_NAME);
        if (Files.getOwner(file).getName().equals("root")) {
          Files.getFileAttributeView(file, FileOwnerAttributeView.class, LinkOption.NOFOLLOW_LINKS)
              .setOwner(Files.getOwner(logDir));
        }
      } catch (IOException e) {
        if (++failures == logDirs.size()) {
          throw new ClientException("can't write to " + logDir + ": " + e, e);
        }
      }
    }
  }

  /** Keeps the advertised host, which only the variables may choose. */
  private static SecuredSettings securedSettings(BrokerConfig config) {
    List<Listener> advertised = config.listeners().advertised();
    String host = config.listeners().bound().size() == 1 ? advertised.getFirst().host() : "";
    return new SecuredSettings(config, Listener.isWildcard(host) ? "" : host, false);
  }

  /** The files on the volume, for a later change. */
  SecurityFolder files() throws IOException {
    if (Files.notExists(mark)) {
      throw new ClientException("the volume at %s is not secured yet".formatted(folder));
    }
    return new SecurityFolder(folder, folder, Ownership.of(mark, List.of(), null));
  }

  private List<String> namedHosts() throws IOException {
    return UserText.read(mark).lines().map(String::strip).filter(it -> !it.isEmpty()).toList();
  }

  /** A controller's host may be named only in the list of voters. */
  private static Stream<String> hostsOf(BrokerConfig config) {
    return Stream.of(
            ServerSettings.hostsOf(config).stream(),
            config.cluster().controllers().stream().map(InetSocketAddress::getHostString),
            ownNames())
        .flatMap(names -> names);
  }

  private static Stream<String> ownNames() {
    try {
      InetAddress own = InetAddress.getLocalHost();
      return Stream.of(own.getHostName(), own.getCanonicalHostName(), own.getHostAddress());
    } catch (UnknownHostException e) {
      return Stream.empty(); // no client can use a name that does not resolve
    }
  }

  private static List<Path> logDirs(BrokerConfig config) {
    return config.storage().logDirs().stream().map(Path::of).toList();
  }

  static BrokerConfig parse(Map<String, String> settings) {
    return BrokerConfig.parse(settings, new HostDefaults(1, "data"));
  }
}
