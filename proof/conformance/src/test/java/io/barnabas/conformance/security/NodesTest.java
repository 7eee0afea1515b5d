package io.barnabas.conformance.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.Cluster;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Reading;
import io.barnabas.conformance.client.Release;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Brokers and a controller that log in at each other, again and again. */
class NodesTest {
  private static final int ROUNDS = 20;
  private static final int STRANGER = 4;

  @TempDir Path folder;
  private final int controllerPort = Ports.free();

  private String mechanism = "";

  private BrokerProcess start(int id, String account, Map<String, String> others) {
    Map<String, String> properties = new HashMap<>();
    properties.put("node.id", Integer.toString(id));
    properties.put("log.dirs", folder.resolve("node-" + id).toString());
    properties.put("controller.listener.names", "CONTROLLER");
    properties.put("controller.quorum.bootstrap.servers", "localhost:" + controllerPort);
    properties.put("inter.broker.listener.name", "NODES");
    properties.put(
        "listener.security.protocol.map",
        "CONTROLLER:SASL_PLAINTEXT,NODES:SASL_PLAINTEXT,CLIENTS:PLAINTEXT");
    properties.put("sasl.enabled.mechanisms", mechanism);
    properties.put("sasl.mechanism.inter.broker.protocol", mechanism);
    properties.put("sasl.mechanism.controller.protocol", mechanism);
    properties.put("connections.max.reauth.ms", "200");
    if (id == STRANGER) {
      properties.put("initial.broker.registration.timeout.ms", "1000");
    }
    for (String listener : List.of("controller", "nodes")) {
      properties.put(
          "listener.name."
              + listener
              + "."
              + mechanism.toLowerCase(Locale.ROOT)
              + ".sasl.jaas.config",
          account);
    }
    properties.putAll(TokenProvider.SHARED.brokerSettings());
    properties.putAll(others);
    return BrokerProcess.start(
        BrokerConfig.parse(properties, new HostDefaults(3, folder.toString())));
  }

  private BrokerProcess startBroker(int id, String account, int port) {
    return start(
        id,
        account,
        Map.of(
            "process.roles",
            "broker",
            "listeners",
            "NODES://localhost:0,CLIENTS://127.0.0.1:" + port));
  }

  @Test
  void byPassword() {
    mechanism = "SCRAM-SHA-256";
    String account = "ScramLoginModule required username=node password=n0de;";
    nodesKnowEachOtherAndNoStrangerJoins(
        account, account.replace("n0de", "guess"), "or its password");
  }

  @Tag("long")
  @Test
  void byKerberos() {
    mechanism = "GSSAPI";
    String account = Kdc.shared().loginModule(Kdc.BROKER);
    nodesKnowEachOtherAndNoStrangerJoins(
        account, account.replace(".keytab", ".lost"), "Kerberos gives no ticket");
  }

  @Tag("long")
  @Test
  void byOAuth() {
    mechanism = "OAUTHBEARER";
    String account = TokenProvider.loginModule("node");
    nodesKnowEachOtherAndNoStrangerJoins(
        account, account.replace("-secret", "-guess"), "gives no token");
  }

  private void nodesKnowEachOtherAndNoStrangerJoins(
      String account, String strangers, String refusal) {
    BrokerProcess controller =
        start(
            1,
            account,
            Map.of(
                "process.roles",
                "controller",
                "listeners",
                "CONTROLLER://localhost:" + controllerPort));
    int port = Ports.free();
    BrokerProcess second = startBroker(2, account, port);
    BrokerProcess third = startBroker(3, account, Ports.free());
    try {
      assertThatThrownBy(() -> startBroker(STRANGER, strangers, Ports.free()))
          .cause()
          .hasMessageContaining(refusal);
      writeForLongerThanALoginLasts(new Clients(Broker.at(port), Release.V4_4));
    } finally {
      second.stop();
      third.stop();
      controller.stop();
    }
  }

  /** With acks=all, so that each record passes between the brokers. */
  private static void writeForLongerThanALoginLasts(Clients clients) {
    try (OfficialAdmin admin = clients.admin()) {
      admin.createTopic("shared", 1, 2, Map.of("min.insync.replicas", "2"));
    }
    try (OfficialProducer producer = clients.producer("linger.ms", "20")) {
      IntStream.range(0, ROUNDS)
          .forEach(i -> producer.send(Outgoing.of("shared", 0, "k", "v" + i).at(i)));
    }
    assertThat(Reading.fromStart(clients, "shared", 1, ROUNDS))
        .extracting(Incoming::value)
        .containsExactlyElementsOf(IntStream.range(0, ROUNDS).mapToObj(i -> "v" + i).toList());
  }

  @Test
  void theConsoleNeedsNoAccountAtTheListenerOfClients() {
    Map<String, String> properties =
        Map.of(
            "listeners",
            "SASL_PLAINTEXT://127.0.0.1:0,PLAINTEXT://127.0.0.1:0",
            "sasl.enabled.mechanisms",
            "SCRAM-SHA-256");
    BrokerProcess broker =
        BrokerProcess.start(BrokerConfig.parse(properties, new HostDefaults(3, folder.toString())));
    try (Cluster cluster = broker.observed().connect()) {
      assertThat(cluster.view().nodes()).hasSize(1);
    } finally {
      broker.stop();
    }
  }
}
