package io.barnabas.cli.container;

import io.barnabas.client.ClientException;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.Listener;
import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.environment.text.UserTextException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Derives TLS and SASL settings from the Bitnami image's environment variables, without overriding
 * existing settings. Bitnami falls back to well-known default passwords; here a missing password
 * fails startup.
 */
final class BitnamiSecurity {
  private static final String MODULES = "org.apache.kafka.common.security.";
  private static final String ENABLED = "sasl.enabled.mechanisms";

  private final Container container;
  private final Map<String, String> settings;
  private final Set<String> scramUsers = new LinkedHashSet<>();

  BitnamiSecurity(Container container, Map<String, String> settings) {
    this.container = container;
    this.settings = settings;
  }

  /** Finds a file in the Bitnami image's two configuration directories. */
  static Optional<Path> mounted(Container container, String file) {
    return container.firstExisting(
        container.get("KAFKA_MOUNTED_CONF_DIR").orElse("/bitnami/kafka/config") + "/" + file,
        "/opt/bitnami/kafka/config/" + file);
  }

  /** Adds the settings, and returns the SCRAM users to create in a new cluster. */
  Set<String> apply() throws UserTextException {
    if (!container.get("KAFKA_ZOOKEEPER_PROTOCOL").orElse("PLAINTEXT").equals("PLAINTEXT")) {
      throw new ClientException(
          "KAFKA_ZOOKEEPER_PROTOCOL is not supported: use KAFKA_CFG_ZOOKEEPER_SSL_* for TLS, and a section Client in kafka_jaas.conf for SASL");
    }
    BrokerConfig config =
        BrokerConfig.parse(
            ConfigProviders.resolve(settings, container.variables()), new HostDefaults(1, "data"));
    for (Listener listener : config.listeners().bound()) {
      addTls(listener.name(), listener.protocol());
      if (listener.protocol().hasLogin()) {
        addBrokerLogins(
            listener.name(), listener.name().equalsIgnoreCase(config.interBrokerListener()));
      }
    }
    config
        .controllerListener()
        .ifPresent(name -> addController(name, config.listeners().protocolOf(name)));
    // Controllers write the initial metadata, so they need the users even without a client
    // listener.
    for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
      if (settings.getOrDefault(ENABLED, mechanism).contains(mechanism)) {
        clients().forEach((user, password) -> addScramUser(mechanism, user, password));
      }
    }
    return scramUsers;
  }

  private void addTls(String listener, Listener.SecurityProtocol protocol) {
    if (!protocol.isEncrypted()) {
      return;
    }
    settings.putIfAbsent(
        "ssl.client.auth", container.get("KAFKA_TLS_CLIENT_AUTH").orElse("required"));
    container
        .get("KAFKA_TLS_" + listener + "_CLIENT_AUTH")
        .ifPresent(auth -> settings.putIfAbsent(prefix(listener) + "ssl.client.auth", auth));
    String type = container.get("KAFKA_TLS_TYPE").orElse("JKS").toUpperCase(Locale.ROOT);
    settings.putIfAbsent("ssl.keystore.type", type);
    settings.putIfAbsent("ssl.truststore.type", type);
    container
        .get("KAFKA_CERTIFICATE_PASSWORD")
        .ifPresent(
            password ->
                Stream.of("key", "keystore", "truststore")
                    .forEach(
                        store -> settings.putIfAbsent("ssl." + store + ".password", password)));
    if (lacks(listener, "keystore.location", "keystore.key")) {
      if (type.equals("PEM")) {
        settings.put("ssl.keystore.key", Container.read(store("keystore.key"), "KAFKA_TLS_TYPE"));
        settings.put(
            "ssl.keystore.certificate.chain",
            Container.read(store("keystore.pem"), "KAFKA_TLS_TYPE"));
      } else {
        settings.put("ssl.keystore.location", store("keystore.jks").toString());
      }
    }
    if (lacks(listener, "truststore.location", "truststore.certificates")) {
      settings.put(
          "ssl.truststore.location",
          container
              .get("KAFKA_TLS_TRUSTSTORE_FILE")
              .map(container::path)
              .orElseGet(() -> store("truststore." + type.toLowerCase(Locale.ROOT)))
              .toString());
    }
  }

  private boolean lacks(String listener, String... names) {
    return Stream.of(names)
        .noneMatch(
            name ->
                settings.containsKey("ssl." + name)
                    || settings.containsKey(prefix(listener) + "ssl." + name));
  }

  private Path store(String name) {
    return mounted(container, "certs/kafka." + name)
        .orElseThrow(
            () -> new ClientException("TLS needs /opt/bitnami/kafka/config/certs/kafka." + name));
  }

  private void addBrokerLogins(String listener, boolean isForBrokers) {
    String all = settings.computeIfAbsent(ENABLED, _ -> "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512");
    for (String mechanism : items(settings.getOrDefault(prefix(listener) + ENABLED, all))) {
      if (needsLogin(listener, mechanism)) {
        boolean isOwn =
            isForBrokers && mechanism.equals(settings.get("sasl.mechanism.inter.broker.protocol"));
        if (!isForBrokers && mechanism.equals("PLAIN") && clients().isEmpty()) {
          throw missing("KAFKA_CLIENT_PASSWORDS");
        }
        addLogin(
            listener,
            mechanism,
            isOwn ? account("KAFKA_INTER_BROKER", "user") : Map.of(),
            clients());
      }
    }
  }

  private void addController(String listener, Listener.SecurityProtocol protocol) {
    addTls(listener, protocol);
    if (protocol.hasLogin()) {
      String mechanism =
          settings.computeIfAbsent("sasl.mechanism.controller.protocol", _ -> "PLAIN");
      settings.putIfAbsent(prefix(listener) + ENABLED, mechanism);
      if (needsLogin(listener, mechanism)) {
        addLogin(listener, mechanism, account("KAFKA_CONTROLLER", "controller_user"), Map.of());
      }
    }
  }

  private boolean needsLogin(String listener, String mechanism) {
    return mechanism.matches("PLAIN|SCRAM-.*")
        && !settings.containsKey(jaasName(listener, mechanism))
        && mounted(container, "kafka_jaas.conf").isEmpty();
  }

  private void addLogin(
      String listener, String mechanism, Map<String, String> own, Map<String, String> others) {
    boolean isPlain = mechanism.equals("PLAIN");
    StringBuilder login =
        new StringBuilder(
            MODULES
                + (isPlain ? "plain.PlainLoginModule" : "scram.ScramLoginModule")
                + " required");
    own.forEach(
        (user, password) ->
            login.append(" username=" + quoted(user) + " password=" + quoted(password)));
    if (isPlain) {
      Stream.of(others, own)
          .forEach(
              users ->
                  users.forEach(
                      (user, password) ->
                          login.append(" " + quoted("user_" + user) + "=" + quoted(password))));
    }
    settings.put(jaasName(listener, mechanism), login + ";");
  }

  private void addScramUser(String mechanism, String user, String password) {
    scramUsers.add("%s=[name=\"%s\",password=\"%s\"]".formatted(mechanism, user, password));
  }

  private Map<String, String> account(String prefix, String defaultUser) {
    return Map.of(
        container.get(prefix + "_USER").orElse(defaultUser),
        container.get(prefix + "_PASSWORD").orElseThrow(() -> missing(prefix + "_PASSWORD")));
  }

  private Map<String, String> clients() {
    List<String> passwords = items(container.get("KAFKA_CLIENT_PASSWORDS").orElse(""));
    List<String> users =
        items(container.get("KAFKA_CLIENT_USERS").orElse(passwords.isEmpty() ? "" : "user"));
    if (users.size() != passwords.size()) {
      throw new ClientException(
          "KAFKA_CLIENT_PASSWORDS must have one password for each of KAFKA_CLIENT_USERS");
    }
    Map<String, String> clients = new LinkedHashMap<>();
    IntStream.range(0, users.size()).forEach(i -> clients.put(users.get(i), passwords.get(i)));
    return clients;
  }

  private static ClientException missing(String variable) {
    return new ClientException("SASL needs " + variable + ": this image has no default passwords");
  }

  private static List<String> items(String list) {
    return Stream.of(list.split("[,;\\s]+")).filter(item -> !item.isEmpty()).toList();
  }

  private static String prefix(String listener) {
    return "listener.name." + listener.toLowerCase(Locale.ROOT) + ".";
  }

  private static String jaasName(String listener, String mechanism) {
    return prefix(listener) + mechanism.toLowerCase(Locale.ROOT) + ".sasl.jaas.config";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
