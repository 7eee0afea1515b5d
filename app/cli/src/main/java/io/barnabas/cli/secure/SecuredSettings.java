package io.barnabas.cli.secure;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.Listener.SecurityProtocol;
import io.barnabas.config.OpenListeners;
import io.barnabas.config.SecurityFiles;
import io.barnabas.config.ZooKeeperSettings;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Computes the settings that enable TLS and SCRAM on every listener of a node. A single listener is
 * bound to all interfaces; multiple listeners keep their names and addresses.
 *
 * @param host the host to advertise if the settings name no suitable one
 * @param keepsOpen whether clients and nodes without a login are still served. Then every listener
 *     stays as it is, because the other nodes know it by its name
 */
record SecuredSettings(BrokerConfig config, String host, boolean keepsOpen) {
  private static final SecurityProtocol SECURED = SecurityProtocol.SASL_SSL;
  private static final String SUPER_USERS = "super.users";
  private static final String ANONYMOUS = "User:ANONYMOUS";
  private static final Pattern ADMIN_PASSWORD =
      Pattern.compile("(?<=ScramLoginModule required username=\"admin\" password=\")[^\"]*");

  /** Throws where these settings would leave a door open. */
  void requireProtectedMetadata() {
    Optional<String> exposure = config.cluster().zooKeeper().flatMap(ZooKeeperSettings::exposure);
    if (exposure.isPresent()) {
      throw new ClientException("nothing was changed, because " + exposure.get());
    }
  }

  /** Throws where these settings would break the present clients, or let in new ones. */
  void requireApplicable() {
    for (String name :
        Stream.concat(config.listeners().bound().stream().map(Listener::name), controllerNames())
            .toList()) {
      SecurityProtocol protocol = config.listeners().protocolOf(name);
      if (protocol.isEncrypted()) {
        throw new ClientException(
            "the listener "
                + name
                + " has TLS already, and its certificate would be replaced. Nothing was changed; docs/reference/security.md shows the settings to add");
      }
      if (keepsOpen && protocol.hasLogin()) {
        throw new ClientException(
            "the listener %s asks for a login already, and --keep-open would serve it without one. Stop all nodes, and leave that option out"
                .formatted(name));
      }
    }
  }

  /** Returns the address that the admin client connects to. */
  String address() {
    Listener first =
        Stream.concat(advertised(), config.listeners().advertisedControllers().stream())
            .findFirst()
            .orElseThrow();
    return at(first, first.host().isEmpty() ? host : first.host())
        .toString()
        .replaceFirst(".*://", "");
  }

  /** Returns all settings but those that name the files of the security folder. */
  SequencedMap<String, String> all(String password) {
    SequencedMap<String, String> settings = new LinkedHashMap<>();
    settings.put(
        "listeners", joined(Stream.concat(bound(), config.listeners().controllers().stream())));
    settings.put(
        "advertised.listeners",
        joined(Stream.concat(advertised(), config.listeners().advertisedControllers().stream())));
    List<String> names = Stream.concat(bound().map(Listener::name), controllerNames()).toList();
    if (!names.equals(List.of(SECURED.name()))) {
      settings.put(
          "listener.security.protocol.map",
          joined(
              Stream.concat(Stream.of(SECURED.name()), names.stream())
                  .distinct()
                  .map(name -> name + ":" + SECURED)));
    }
    settings.put(
        interBroker().equals(SECURED.name())
            ? "security.inter.broker.protocol"
            : "inter.broker.listener.name",
        interBroker());
    settings.put("sasl.enabled.mechanisms", SecurityFolder.MECHANISM);
    settings.put("sasl.mechanism.inter.broker.protocol", SecurityFolder.MECHANISM);
    if (config.controllerListener().isPresent()) {
      settings.put("sasl.mechanism.controller.protocol", SecurityFolder.MECHANISM);
    }
    names.forEach(name -> addLogin(settings, name, password));
    settings.put(
        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    String superUsers = with(superUsers(config), ";", "User:" + SecurityFolder.USER);
    // An authorizer that was there before has decided about clients without a login, and still
    // does.
    boolean opensAll = keepsOpen && config.authorizer().isEmpty();
    settings.put(SUPER_USERS, opensAll ? with(superUsers, ";", ANONYMOUS) : superUsers);
    if (keepsOpen) {
      settings.put(OpenListeners.KEEP_OPEN, "true");
    }
    settings.put("ssl.keystore.type", "PEM");
    settings.put("ssl.truststore.type", "PEM");
    return settings;
  }

  private static @Nullable String superUsers(BrokerConfig config) {
    return config.layers().statics().get(SUPER_USERS);
  }

  /** Gives the nodes their own login, in settings that may already have the others. */
  static void addNodeLogin(Map<String, String> settings, BrokerConfig config, Path passwords) {
    String superUsers = settings.getOrDefault(SUPER_USERS, superUsers(config));
    settings.put(SUPER_USERS, with(superUsers, ";", "User:" + SecurityFiles.NODE_USER));
    settings.put(SecurityFiles.NODE_PASSWORDS, passwords.toString());
  }

  /** Returns the JAAS settings that change if admin has this password, as after a copied folder. */
  static Map<String, String> adminLogins(BrokerConfig config, String password) {
    Map<String, String> changed = new TreeMap<>();
    config
        .layers()
        .statics()
        .forEach(
            (name, text) -> {
              String wanted =
                  ADMIN_PASSWORD.matcher(text).replaceFirst(Matcher.quoteReplacement(password));
              if (name.endsWith(".sasl.jaas.config") && !wanted.equals(text)) {
                changed.put(name, wanted);
              }
            });
    return changed;
  }

  /** Returns the settings that end {@link #keepsOpen}. */
  static Map<String, String> closing(BrokerConfig config) {
    String kept =
        Stream.of(Objects.toString(superUsers(config), "").split(";", -1))
            .filter(it -> !it.strip().equals(ANONYMOUS))
            .collect(Collectors.joining(";"));
    return new TreeMap<>(Map.of(OpenListeners.KEEP_OPEN, "false", SUPER_USERS, kept));
  }

  /**
   * Enables SCRAM on a listener and keeps its existing mechanisms, so that existing users can still
   * authenticate.
   */
  private void addLogin(Map<String, String> settings, String listener, String password) {
    String prefix = "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
    String enabled = "sasl.enabled.mechanisms";
    if (!listener.equals(SECURED.name())
        && (config.listeners().protocolOf(listener).hasLogin()
            || config.ownTextOf(listener, enabled) != null)) {
      settings.put(
          prefix + enabled, with(config.textOf(listener, enabled), ",", SecurityFolder.MECHANISM));
    }
    boolean isForNodes =
        listener.equals(interBroker()) || controllerNames().anyMatch(listener::equals);
    String login = SecurityFolder.loginModule(password);
    settings.put(
        prefix + SecurityFolder.MECHANISM.toLowerCase(Locale.ROOT) + ".sasl.jaas.config",
        isForNodes ? login : login.replaceFirst(";$", " bootstrapUser=true;"));
  }

  private Stream<String> controllerNames() {
    return Stream.concat(
            config.controllerListener().stream(),
            config.listeners().controllers().stream().map(Listener::name))
        .map(name -> name.toUpperCase(Locale.ROOT))
        .distinct();
  }

  private String interBroker() {
    List<String> names = bound().map(Listener::name).toList();
    return names.stream()
        .filter(config.interBrokerListener()::equalsIgnoreCase)
        .findFirst()
        .orElse(names.isEmpty() ? SECURED.name() : names.getFirst());
  }

  /** Whether the only listener moves to all interfaces. */
  boolean isWidened() {
    return config.listeners().bound().size() == 1 && !keepsOpen;
  }

  private Stream<Listener> bound() {
    return config.listeners().bound().stream().map(it -> at(it, isWidened() ? "" : it.host()));
  }

  private Stream<Listener> advertised() {
    return config.listeners().advertised().stream()
        .map(
            it ->
                at(
                    it,
                    isWidened() || (Listener.isWildcard(it.host()) && !keepsOpen)
                        ? host
                        : it.host()));
  }

  private Listener at(Listener old, String newHost) {
    boolean isRenamed = isWidened() && old.name().equals("PLAINTEXT") && !old.protocol().hasLogin();
    return new Listener(isRenamed ? SECURED.name() : old.name(), SECURED, newHost, old.port());
  }

  private static String with(@Nullable String list, String separator, String item) {
    return Stream.concat(
            Stream.ofNullable(list).flatMap(Pattern.compile(separator)::splitAsStream),
            Stream.of(item))
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .distinct()
        .collect(Collectors.joining(separator));
  }

  private static String joined(Stream<?> items) {
    return items.map(Object::toString).collect(Collectors.joining(","));
  }
}
