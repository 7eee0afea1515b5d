package io.barnabas.conformance.security;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.configs.ConfigsCommand;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Release;
import io.barnabas.network.tls.issue.Authority;
import io.barnabas.network.tls.issue.Identity;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A broker in this process with a listener of each security protocol. Alice logs in by PLAIN, bob
 * by SCRAM, carol by Kerberos and dave by OAuth.
 */
final class SecuredBroker implements AutoCloseable {
  enum Protocol {
    PLAINTEXT,
    SSL,
    SASL_PLAINTEXT,
    SASL_SSL
  }

  private static final Duration DAY = Duration.ofDays(1);
  private static final String LOGIN_MODULES = "org.apache.kafka.common.security.";

  private final Path folder;
  private final Map<Protocol, Integer> ports = new EnumMap<>(Protocol.class);
  private final BrokerProcess process;

  private SecuredBroker(Path folder, Map<String, String> others)
      throws IOException, GeneralSecurityException {
    this.folder = folder;
    issueCertificates();
    for (Protocol protocol : Protocol.values()) {
      ports.put(protocol, Ports.free());
    }
    Map<String, String> properties = new LinkedHashMap<>();
    properties.put(
        "listeners",
        ports.entrySet().stream()
            .map(entry -> entry.getKey() + "://localhost:" + entry.getValue())
            .collect(Collectors.joining(",")));
    properties.put("log.dirs", folder.resolve("data").toString());
    properties.put("group.initial.rebalance.delay.ms", "0");
    properties.put("offsets.topic.num.partitions", "1");
    properties.put("ssl.keystore.type", "PEM");
    properties.put("ssl.keystore.location", folder.resolve("broker.pem").toString());
    properties.put("ssl.truststore.type", "PEM");
    properties.put("ssl.truststore.location", folder.resolve("ca.pem").toString());
    properties.put(
        "sasl.enabled.mechanisms",
        "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512,OAUTHBEARER" + (Kdc.isInstalled() ? ",GSSAPI" : ""));
    properties.put("sasl.kerberos.principal.to.local.rules", "RULE:[1:$1]");
    properties.putAll(TokenProvider.SHARED.brokerSettings());
    for (String listener : List.of("sasl_plaintext", "sasl_ssl")) {
      if (Kdc.isInstalled()) {
        properties.put(
            "listener.name." + listener + ".gssapi.sasl.jaas.config",
            Kdc.shared().loginModule(Kdc.BROKER));
      }
      properties.put(
          "listener.name." + listener + ".plain.sasl.jaas.config",
          LOGIN_MODULES + "plain.PlainLoginModule required user_alice=\"alice-secret\";");
    }
    properties.putAll(others);
    process =
        BrokerProcess.start(BrokerConfig.parse(properties, new HostDefaults(2, folder.toString())));
  }

  static SecuredBroker start(Path folder, Map<String, String> others) throws Exception {
    SecuredBroker broker = new SecuredBroker(folder, others);
    for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
      int status =
          Tool.run(
              ConfigsCommand::new,
              Console.ofProcess(),
              "--bootstrap-server",
              broker.at(Protocol.PLAINTEXT).bootstrapServers(),
              "--alter",
              "--entity-type",
              "users",
              "--entity-name",
              "bob",
              "--add-config",
              mechanism + "=[password=bob-secret]");
      if (status != 0) {
        throw new IOException("bob has no password");
      }
    }
    return broker;
  }

  private void issueCertificates() throws IOException, GeneralSecurityException {
    Instant yesterday = Instant.now().minus(DAY);
    Authority authority = Authority.create("CN=Test", yesterday, DAY.multipliedBy(2));
    Identity broker =
        authority.issue(
            "CN=broker", List.of("localhost", "127.0.0.1"), yesterday, DAY.multipliedBy(2));
    Files.writeString(folder.resolve("ca.pem"), authority.identity().certificatePem());
    Files.writeString(folder.resolve("broker.pem"), broker.keyPem() + broker.certificatePem());
  }

  Path authority() {
    return folder.resolve("ca.pem");
  }

  Broker at(Protocol protocol) {
    return new Broker(InetSocketAddress.createUnresolved("localhost", ports.get(protocol)));
  }

  /** What a client needs for a protocol and a mechanism, with the names of Kafka's clients. */
  Map<String, String> clientSettings(Protocol protocol, String mechanism) {
    Map<String, String> settings = new LinkedHashMap<>();
    settings.put("security.protocol", protocol.toString());
    if (protocol == Protocol.SSL || protocol == Protocol.SASL_SSL) {
      settings.put("ssl.truststore.type", "PEM");
      settings.put("ssl.truststore.location", authority().toString());
    }
    if (protocol == Protocol.SASL_PLAINTEXT || protocol == Protocol.SASL_SSL) {
      settings.put("sasl.mechanism", mechanism);
      settings.putAll(account(mechanism));
    }
    return settings;
  }

  private static Map<String, String> account(String mechanism) {
    String jaas = "sasl.jaas.config";
    return switch (mechanism) {
      case "PLAIN" ->
          Map.of(
              jaas,
              LOGIN_MODULES
                  + "plain.PlainLoginModule required username=\"alice\" password=\"alice-secret\";");
      case "GSSAPI" ->
          Map.of(jaas, Kdc.shared().loginModule(Kdc.USER), "sasl.kerberos.service.name", "kafka");
      case "OAUTHBEARER" ->
          Map.of(
              jaas,
              TokenProvider.loginModule("dave"),
              "sasl.oauthbearer.token.endpoint.url",
              TokenProvider.SHARED.url("/token"),
              "sasl.oauthbearer.jwt.validator.class",
              LOGIN_MODULES + "oauthbearer.ClientJwtValidator",
              "sasl.login.callback.handler.class",
              LOGIN_MODULES + "oauthbearer.OAuthBearerLoginCallbackHandler");
      default ->
          Map.of(
              jaas,
              LOGIN_MODULES
                  + "scram.ScramLoginModule required username=\"bob\" password=\"bob-secret\";");
    };
  }

  /** The lines of its audit log. */
  List<String> audit() {
    return process.observed().audit().stream()
        .map(event -> event.kind() + " " + event.principal() + " " + event.what())
        .toList();
  }

  Clients clients(Release release, Protocol protocol) {
    return new Clients(at(protocol), release);
  }

  @Override
  public void close() {
    process.stop();
  }
}
