package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.zookeeper.Admission;
import io.barnabas.zookeeper.layout.ClusterZnodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Brokers reach ZooKeeper by TLS, log in there and at each other, and protect their znodes. */
@Tag("long")
@Timeout(400)
class SecuredEnsembleTest {
  private static final String LOGINS =
      """
      Server { org.apache.zookeeper.server.auth.DigestLoginModule required user_kafka="secret"; };
      Client { org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka" password="secret"; };
      KafkaServer { org.apache.kafka.common.security.plain.PlainLoginModule required username="node" password="n0de" user_node="n0de"; };
      """;

  @TempDir Path folder;

  @Test
  void withKafkasSettings() throws Exception {
    String logins =
        "-Djava.security.auth.login.config="
            + Files.writeString(folder.resolve("jaas.conf"), LOGINS);
    Path keys = folder.resolve("keys.p12");
    Path trusted = folder.resolve("trusted.pem");
    keytool(
        "-genkeypair -keyalg EC -dname CN=localhost -ext san=ip:127.0.0.1,dns:localhost -keystore "
            + keys);
    keytool("-exportcert -rfc -keystore " + keys + " -file " + trusted);
    int securePort = Ports.free();
    try (Installation cluster =
        new Installation(
            folder, Ensemble.of(folder, 1, logins, "-Dzookeeper.fips-mode=false"), 2)) {
      cluster.ensemble().kill(1);
      cluster
          .ensemble()
          .start(
              1,
              "secureClientPort=" + securePort,
              "secureClientPortAddress=127.0.0.1",
              "serverCnxnFactory=org.apache.zookeeper.server.NettyServerCnxnFactory",
              "ssl.keyStore.location=" + keys,
              "ssl.keyStore.password=secret",
              "ssl.clientAuth=none",
              "authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider");
      cluster
          .ensemble()
          .ask(
              znodes -> {
                // As a cluster has left them that ran without protection.
                ClusterZnodes.prepare(znodes);
                znodes.ensure("/config/users/ann", "{\"version\":1,\"config\":{}}");
                return true;
              });
      cluster.set("zookeeper.connect", "127.0.0.1:" + securePort + Ensemble.CHROOT);
      cluster.set("zookeeper.ssl.client.enable", "true");
      cluster.set("zookeeper.ssl.truststore.location", trusted.toString());
      cluster.set("zookeeper.set.acl", "true");
      cluster.set("security.inter.broker.protocol", "SASL_PLAINTEXT");
      cluster.set("sasl.enabled.mechanisms", "PLAIN");
      cluster.set("sasl.mechanism.inter.broker.protocol", "PLAIN");
      for (int id = 0; id < 2; id++) {
        BrokerSettings plain = cluster.settings(id);
        cluster.launch(
            id,
            new BrokerSettings(plain.folder(), plain.configs(), List.of(logins), Make.barnabas())
                .with(
                    "listeners",
                    plain.configs().get("listeners")
                        + ",SASL_PLAINTEXT://127.0.0.1:"
                        + Ports.free()));
      }
      cluster.awaitAll();
      new Shop(cluster, 2).trade("monday");

      assertStrangersAreKeptOut(cluster);
    }
  }

  private static void assertStrangersAreKeptOut(Installation cluster) throws Exception {
    assertThat(cluster.ensemble().text("/brokers/topics/orders")).contains("partitions");
    assertThatThrownBy(() -> cluster.ensemble().text("/config/users"))
        .hasMessageContaining("NOAUTH");
    assertThatThrownBy(() -> cluster.ensemble().text("/config/users/ann"))
        .hasMessageContaining("NOAUTH");
    assertThatThrownBy(
            () ->
                cluster
                    .ensemble()
                    .ask(
                        znodes -> {
                          znodes.ensure("/migration", "");
                          return true;
                        }))
        .hasMessageContaining("NOAUTH");
    assertThatThrownBy(() -> cluster.ensemble().ask(Admission::nextBrokerNumber))
        .hasMessageContaining("NOAUTH");
  }

  private static void keytool(String line) throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(System.getProperty("java.home") + "/bin/keytool", "-storepass", "secret"));
    command.addAll(List.of(line.split(" ")));
    assertThat(Command.run("", command).exitCode()).isZero();
  }
}
