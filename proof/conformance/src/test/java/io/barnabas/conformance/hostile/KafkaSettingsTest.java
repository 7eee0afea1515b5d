package io.barnabas.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.conformance.broker.Ports;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Starts nodes with config files that Kafka accepts, and queries them with Kafka's admin client.
 */
class KafkaSettingsTest {
  private static final ConfigResource NODE = new ConfigResource(ConfigResource.Type.BROKER, "1");
  private final int port = Ports.free(2);
  private final String address = "127.0.0.1:" + port;
  @TempDir Path folder;

  private AutoCloseable start(String... lines) {
    return BrokerProcess.start(
            BrokerConfig.parse(
                PropertiesText.parse(String.join("\n", lines), List.of()),
                new HostDefaults(1, folder.toString())))
        ::stop;
  }

  @Test
  void aLoneNodeIsAQuorumOfOne() throws Exception {
    try (var _ = start("listeners=PLAINTEXT://" + address);
        Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      var quorum = admin.describeMetadataQuorum().quorumInfo().get();
      assertThat(quorum.leaderId()).isEqualTo(1);
      assertThat(quorum.leaderEpoch()).isPositive();
      assertThat(quorum.voters())
          .map(it -> it.logEndOffset())
          .containsExactly(quorum.highWatermark());
    }
  }

  @Test
  void aListenerNeedNotBeAdvertised() throws Exception {
    try (var _ =
            start(
                "listeners=HIDDEN://127.0.0.1:" + (port + 1) + ", in://" + address + ",",
                "advertised.listeners=IN://" + address,
                "inter.broker.listener.name=in ",
                "listener.security.protocol.map=HIDDEN : PLAINTEXT, in:plaintext,");
        Admin admin = Admin.create(Map.of("bootstrap.servers", address))) {
      assertThat(admin.describeCluster().nodes().get()).map(it -> it.port()).containsExactly(port);
    }
  }

  @Test
  void aControllerDescribesItselfAndItsSettings() throws Exception {
    try (var _ =
            start(
                "process.roles=controller",
                "listeners=C://" + address,
                "controller.listener.names=C",
                "controller.quorum.bootstrap.servers=" + address,
                "num.partitions=7");
        Admin admin = Admin.create(Map.of("bootstrap.controllers", address))) {
      var cluster =
          admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true));
      assertThat(cluster.nodes().get()).map(it -> it.port()).containsExactly(port);
      assertThat(cluster.authorizedOperations().get()).isNotEmpty();
      assertThat(
              admin
                  .describeConfigs(List.of(NODE))
                  .all()
                  .get()
                  .get(NODE)
                  .get("num.partitions")
                  .value())
          .isEqualTo("7");
    }
  }

  @Test
  void thePasswordIsTheProvidersValueAndNeverThePlaceholder(@TempDir Path secrets)
      throws Exception {
    Files.writeString(secrets.resolve("admin"), "s3cret\n");
    String placeholder = "${dir:" + secrets + ":admin}";
    String module = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    try (var _ =
        start(
            "config.providers=dir",
            "listeners=SASL_PLAINTEXT://" + address,
            "sasl.enabled.mechanisms=PLAIN",
            "listener.name.sasl_plaintext.plain.sasl.jaas.config="
                + module
                + "user_admin=\""
                + placeholder
                + "\";")) {
      assertThat(clusterId(module + "username=admin password=s3cret;")).isNotEmpty();
      assertThatThrownBy(
              () -> clusterId(module + "username=admin password=\"" + placeholder + "\";"))
          .hasCauseInstanceOf(SaslAuthenticationException.class);
    }
  }

  private String clusterId(String jaas) throws Exception {
    try (Admin admin =
        Admin.create(
            Map.of(
                "bootstrap.servers",
                address,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                jaas))) {
      return admin.describeCluster().clusterId().get();
    }
  }
}
