package io.barnabas.cli.secure;

import io.barnabas.cli.Console;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.Listener;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.SecurityFiles;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.environment.text.UserTextException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code barnabas secure}. */
@Command(
    name = "secure",
    sortOptions = false,
    description = {
      "Have a broker encrypt what it sends, and ask everybody for a password.",
      "",
      "Makes a certificate authority, the broker's certificate, an administrator with a password,"
          + " and files with which clients connect; then writes the settings. The broker is to be"
          + " restarted after it.",
      "",
      "For a cluster, copy the folder security from the first node to the others, and run it there too."
          + " With --keep-open, they can restart one by one while clients run.",
      "",
      "A second time it renews the certificate, which a running broker notices by itself.",
      "",
      "In a container, leave out --config. It then fills the volume at /opt/barnabas/config/security,"
          + " which secures each container that mounts it."
    },
    footer = {"", "Example:", "  barnabas secure kafka.example.org"})
public final class SecureCommand implements Callable<Integer> {
  private final Console console;
  private final Optional<ContainerSecurity.Image> image;

  @Parameters(
      paramLabel = "HOST",
      arity = "0..*",
      description =
          "Names and addresses by which clients reach the brokers. The first is told to them. Left"
              + " out, it is the advertised one, or this machine's name.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description = "The broker's settings. Left out, config/server.properties.")
  private @Nullable Path config;

  @Option(
      names = "--user",
      paramLabel = "NAME",
      description =
          "The user that runs the broker, and must read its key and settings. Left out, the owner of its data, or else of its settings.")
  private @Nullable String user;

  @Option(
      names = "--keep-open",
      description =
          "Also serve clients without a login, on the same ports, until --finish. barnabas doctor names them.")
  private boolean keepsOpen;

  @Option(
      names = "--rotate",
      paramLabel = "WHOSE",
      description = "Give nodes or admin a new password, while the cluster runs.")
  private @Nullable Account rotated;

  @Option(
      names = "--finish",
      description =
          "End what --keep-open or --rotate nodes has begun, if nothing needs it any more.")
  private boolean finishes;

  @Option(names = "--force", description = "With --finish: do not ask the cluster first.")
  private boolean isForced;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description =
          "With --finish or --rotate: a broker's inter-broker listener. Left out, this node's.")
  private @Nullable String servers;

  /** Named as they are typed. */
  enum Account {
    nodes,
    admin
  }

  public SecureCommand(Console console) {
    this(console, Optional.empty());
  }

  /**
   * @param image the container in which the command runs, if it is one of our image
   */
  public SecureCommand(Console console, Optional<ContainerSecurity.Image> image) {
    this.console = console;
    this.image = image;
  }

  /** The names and addresses in a node's certificate; none if the file is missing. */
  public static List<String> hostsOf(Path certificate)
      throws IOException, GeneralSecurityException {
    return SecurityFolder.hostsOf(certificate);
  }

  @Override
  public Integer call() {
    Path file = config == null ? home().resolve("config").resolve("server.properties") : config;
    try {
      // A file that was secured before is renewed in place, in a container too.
      boolean isNewInImage =
          image.isPresent()
              && !(Files.exists(file) && ServerSettings.read(file, home()).isSecured());
      checkOptions(isNewInImage);
      if (isNewInImage && config == null && (finishes || rotated != null)) {
        changeContainer(image.get());
      } else if (isNewInImage && config == null) {
        secureContainer(image.get());
      } else if (!Files.isWritable(file)) {
        throw new ClientException("can't write to the settings " + file);
      } else if (finishes || rotated != null) {
        change(file.toAbsolutePath().normalize());
      } else if (isNewInImage) {
        secureMountedFile(file.toAbsolutePath().normalize(), image.get());
      } else {
        secure(file.toAbsolutePath().normalize(), ServerSettings.read(file, home()).config());
      }
      return 0;
    } catch (UserTextException | InvalidConfigException | IllegalArgumentException e) {
      throw new ClientException("can't secure the broker: " + e.getMessage(), e);
    } catch (IOException | GeneralSecurityException e) {
      throw new ClientException("can't secure the broker: " + e, e);
    }
  }

  private void checkOptions(boolean isNewInImage) {
    boolean isLater = finishes || rotated != null;
    if ((finishes && rotated != null) || (isLater && (keepsOpen || !hosts.isEmpty()))) {
      throw new UsageException(
          "--finish and --rotate go alone: without each other, hosts or --keep-open");
    }
    if ((isForced && !finishes) || (servers != null && !isLater)) {
      throw new UsageException(
          "--force needs --finish, and --bootstrap-server needs --finish or --rotate");
    }
    if (keepsOpen && isNewInImage && config == null) {
      throw new UsageException(
          "--keep-open needs a settings file. Containers on a security volume need a full stop");
    }
  }

  private void changeContainer(ContainerSecurity.Image container) throws IOException {
    var volume = new ContainerSecurity(container.requireSecurityVolume());
    BrokerConfig started = ContainerSecurity.parse(volume.applyTo(container.settings()));
    change(volume.files(), started, Path.of("security/ca.pem"), false);
  }

  private void change(Path file) throws IOException {
    ServerSettings settings = ServerSettings.read(file, home());
    if (!settings.isSecured()) {
      throw new ClientException(file + " is not secured yet. Run barnabas secure first");
    }
    SecurityFolder folder = folderBeside(file, settings.config());
    boolean isOpen = isKeptOpen(settings);
    change(folder, settings.config(), folder.nameOf(folder.authority()), isOpen);
    if (finishes && isOpen) {
      settings.add(SecuredSettings.closing(settings.config()), folder.owners());
      ContainerSecurity.markExistingData(settings.config());
      console
          .out()
          .println(
              "From its next start on, this node wants a login from everybody. Do the same for each node, or distribute these settings. Then restart the nodes one by one.");
    }
  }

  private void change(
      SecurityFolder folder, BrokerConfig started, Path authorityName, boolean isOpen)
      throws IOException {
    var changes = new LiveChanges(folder, started, Optional.ofNullable(servers), console.out());
    if (rotated == Account.nodes && isOpen) {
      throw new ClientException(
          "clients without a login are still served. End that first, with barnabas secure --finish");
    } else if (rotated == Account.nodes) {
      changes.rotateNodes();
    } else if (rotated == Account.admin) {
      changes.rotateAdmin(authorityName);
    } else if (!isOpen && !changes.isRotating()) {
      console.out().println("There is nothing to finish.");
    } else {
      if (!isForced) {
        changes.requireFinishable();
      }
      if (changes.isRotating()) {
        changes.dropOldNodePassword();
      }
    }
  }

  private static boolean isKeptOpen(ServerSettings settings) {
    return OpenListeners.isKeptOpen(settings.config(), Listener.SecurityProtocol.SASL_SSL);
  }

  private SecurityFolder folderBeside(Path file, BrokerConfig started) throws IOException {
    Ownership owners =
        Ownership.of(file, started.storage().logDirs().stream().map(Path::of).toList(), user);
    return new SecurityFolder(file.resolveSibling("security"), home(), owners);
  }

  private static Path home() {
    return Path.of(System.getProperty("barnabas.home", "."));
  }

  private void secureContainer(ContainerSecurity.Image container)
      throws IOException, GeneralSecurityException {
    Path folder = container.requireSecurityVolume();
    new ContainerSecurity(folder).enable(container.settings(), hosts, user);
    console
        .out()
        .println(
            """
            From its next start on, each container with this volume encrypts all, and wants a password from everybody.
            Stop all nodes, and start them again. Their advertised addresses stay as they are.

            Clients need the password of the user admin. Copy its files out of the container:
              docker cp CONTAINER:%s .
            Java clients and Kafka's tools read security/client.properties, and kcat reads security/kcat.conf."""
                .formatted(folder));
  }

  private void secureMountedFile(Path file, ContainerSecurity.Image container)
      throws IOException, GeneralSecurityException {
    BrokerConfig started = ContainerSecurity.parse(container.requireLastingFile(file));
    secure(file, started);
    console
        .out()
        .println(
            "This protects only a container that starts on this file, and sets no listeners by variables.");
  }

  /**
   * @param started the settings with which the broker starts, which say where its data is
   */
  private void secure(Path file, BrokerConfig started)
      throws IOException, GeneralSecurityException {
    ServerSettings settings = ServerSettings.read(file, home());
    SecurityFolder folder = folderBeside(file, started);
    Ownership owners = folder.owners();
    SecuredSettings secured =
        new SecuredSettings(settings.config(), firstHost(settings), keepsOpen);
    if (!settings.isSecured()) {
      secured.requireProtectedMetadata();
      secured.requireApplicable();
    } else if (keepsOpen && !isKeptOpen(settings)) {
      throw new ClientException(file + " is secured already, and --keep-open would open it again");
    } else if (settings.config().sets(SecurityFiles.NODE_PASSWORDS)
        && !Files.exists(folder.nodePasswords())) {
      // The first password could be derived again, but a rotation may have retired it.
      throw new ClientException(
          folder.nodePasswords()
              + " is missing. Copy it from another node. If none has it, write a long random password into it");
    }
    if (folder.renewAuthority()) {
      console
          .out()
          .println(
              "The CA's certificate was about to expire, and is new. Give "
                  + folder.authority()
                  + " to all clients and nodes.");
    }
    List<String> named = hosts.isEmpty() && settings.isSecured() ? folder.certifiedHosts() : hosts;
    folder.certify(
        Stream.of(named, List.of(secured.host()), ServerSettings.hostsOf(settings.config()))
            .flatMap(List::stream)
            .toList());
    folder.ensureNodePassword();
    if (settings.isSecured()) {
      renew(settings, folder);
      return;
    }
    String password = folder.password().orElseGet(SecurityFolder::newPassword);
    folder.writeClientFiles(password, folder.nameOf(folder.authority()));
    Map<String, String> added = secured.all(password);
    added.put("ssl.keystore.location", folder.nameOf(folder.broker()).toString());
    added.put("ssl.truststore.location", folder.nameOf(folder.authority()).toString());
    SecuredSettings.addNodeLogin(added, settings.config(), folder.nameOf(folder.nodePasswords()));
    settings.add(added, owners);
    if (!keepsOpen) {
      ContainerSecurity.markExistingData(started);
    }
    tell(folder, secured.address());
    if (keepsOpen) {
      console
          .out()
          .println(
              "\nClients without a login keep all their rights. When barnabas doctor names none any more, run: barnabas secure --finish");
    }
    if (secured.isWidened()) {
      console
          .out()
          .printf(
              "%nThe listener will accept connections on all network interfaces. To restrict it, edit listeners in %s.%n",
              file);
    }
    console
        .out()
        .printf(
            "%nThe broker's key and settings belong to the user %s. If another runs it, repeat this with --user NAME.%n",
            owners.service().getName());
  }

  private void renew(ServerSettings settings, SecurityFolder folder) throws IOException {
    settings.makeReadable(folder.owners());
    folder.repointNativeClient();
    console
        .out()
        .println("The certificate in " + folder.broker() + " is new. Passwords stay as they are.");
    BrokerConfig present = settings.config();
    Map<String, String> logins =
        folder
            .password()
            .filter(_ -> isKeptOpen(settings))
            .map(it -> SecuredSettings.adminLogins(present, it))
            .orElse(Map.of());
    if (!logins.isEmpty()) {
      settings.add(logins, folder.owners());
      console
          .out()
          .println(
              "The settings had another password for admin than this folder, and now have the folder's. Restart the node.");
    }
    Optional<String> exposure = present.cluster().zooKeeper().flatMap(ZooKeeperSettings::exposure);
    if (exposure.isPresent()) {
      throw new ClientException("the cluster is not secure, because " + exposure.get());
    }
    if (!present.sets(SecurityFiles.NODE_PASSWORDS) && usesScram(present)) {
      Map<String, String> added = new LinkedHashMap<>();
      SecuredSettings.addNodeLogin(added, present, folder.nameOf(folder.nodePasswords()));
      settings.add(added, folder.owners());
      console
          .out()
          .println(
              "From its next start on, this node has a login of its own. Do the same for each node before you change the password of admin.");
    }
  }

  private static boolean usesScram(BrokerConfig present) {
    return SecurityFolder.MECHANISM.equals(
        present.textOf(present.interBrokerListener(), "sasl.mechanism.inter.broker.protocol"));
  }

  private String firstHost(ServerSettings settings) throws IOException {
    Optional<String> known =
        Stream.concat(
                hosts.stream(),
                settings.config().listeners().advertised().stream()
                    .map(Listener::host)
                    .filter(host -> !Listener.isWildcard(host))
                    // A container's own name changes when it is recreated.
                    .filter(host -> image.isPresent() || !host.matches("localhost|127\\..*|::1")))
            .findFirst();
    return known.isPresent() ? known.get() : InetAddress.getLocalHost().getHostName();
  }

  private void tell(SecurityFolder folder, String server) throws IOException {
    String enter =
        Files.isSameFile(home(), Path.of(".")) ? "" : "cd " + ShellWord.of(home()) + "\n  ";
    console
        .out()
        .println(
            """
            From its next start on, the broker %6$s.

            Clients need one of these files, which have the password of the user admin in them:
              %1$s   Java clients and Kafka's tools
              %2$s   kcat; with %4$s

            Start the broker, or stop it and start it again. Then try:
              %5$sbin/kafka-topics.sh --list --bootstrap-server %3$s --command-config %1$s
              kcat -L -b %3$s -F %2$s

            Other users get a password of their own, and may do what kafka-acls.sh allows them:
              bin/kafka-configs.sh --bootstrap-server %3$s --command-config %1$s \\
                --alter --entity-type users --entity-name alice --add-config 'SCRAM-SHA-512=[password=...]'
              bin/kafka-acls.sh --bootstrap-server %3$s --command-config %1$s \\
                --add --allow-principal User:alice --consumer --group '*' --topic letters"""
                .formatted(
                    ShellWord.of(folder.nameOf(folder.javaClient())),
                    ShellWord.of(folder.nameOf(folder.nativeClient())),
                    ShellWord.of(server),
                    ShellWord.of(folder.nameOf(folder.authority())),
                    enter,
                    keepsOpen
                        ? "also serves TLS and passwords"
                        : "encrypts all, and wants a password from everybody"));
  }
}
