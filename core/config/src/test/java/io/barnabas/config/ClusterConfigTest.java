package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.Listener.SecurityProtocol;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClusterConfigTest {
  private static BrokerConfig parse(String... pairs) {
    Map<String, String> properties = new HashMap<>();
    for (String pair : pairs) {
      int equals = pair.indexOf('=');
      properties.put(pair.substring(0, equals), pair.substring(equals + 1));
    }
    return BrokerConfig.parse(properties, new HostDefaults(1, "data"));
  }

  private static void assertRefused(String reason, String... pairs) {
    assertThatThrownBy(() -> parse(pairs))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void aNodeThatSaysNothingIsBrokerAndController() {
    assertThat(parse("process.roles=").cluster().isBroker()).isTrue();
    ClusterConfig cluster = parse().cluster();
    assertThat(cluster.isBroker()).isTrue();
    assertThat(cluster.isController()).isTrue();
    assertThat(cluster.controllers()).isEmpty();
    assertThat(cluster.isQuorum()).isFalse();
  }

  @Test
  void aBrokerFindsItsControllerByEitherConfig() {
    ClusterConfig byVoters =
        parse("process.roles=broker", "node.id=2", "controller.quorum.voters=1@head:9093")
            .cluster();
    assertThat(byVoters.isController()).isFalse();
    assertThat(byVoters.controllers().getFirst().getHostString()).isEqualTo("head");
    ClusterConfig byServers =
        parse("process.roles=broker", "controller.quorum.bootstrap.servers=[::1]:9093").cluster();
    assertThat(byServers.controllers().getFirst().getHostString()).isEqualTo("::1");
    assertThat(byServers.controllers().getFirst().getPort()).isEqualTo(9093);
  }

  @Test
  void aControllerNeedsNoListenerForClients() {
    Listeners listeners =
        parse(
                "process.roles=controller",
                "controller.listener.names=CONTROLLER",
                "listeners=CONTROLLER://:9093")
            .listeners();
    assertThat(listeners.bound()).isEmpty();
    assertThat(listeners.controllers()).hasToString("[CONTROLLER://:9093]");
    assertThat(
            parse(
                    "process.roles=controller",
                    "controller.listener.names=CONTROLLER",
                    "listener.security.protocol.map=CONTROLLER:SASL_SSL",
                    "listeners=CONTROLLER://:9093")
                .listeners()
                .protocolOf("controller"))
        .isEqualTo(SecurityProtocol.SASL_SSL);
    assertRefused(
        "has none for clients", "process.roles=controller", "controller.listener.names=CONTROLLER");
    assertRefused(
        "At least one listener for clients",
        "controller.listener.names=CONTROLLER",
        "listeners=CONTROLLER://:9093");
  }

  @Test
  void whatCanNotBeMeantIsRefused() {
    assertRefused("needs controller.quorum.bootstrap.servers", "process.roles=broker");
    assertRefused("host:port", "process.roles=broker", "controller.quorum.bootstrap.servers=head");
    assertRefused("id@host:port", "controller.quorum.voters=head:9093");
    assertRefused("names node 2 and node.id is 1", "controller.quorum.voters=2@head:9093");
    assertRefused(
        "needs another node.id",
        "process.roles=broker",
        "node.id=2",
        "controller.quorum.voters=2@head:9093");
    assertRefused(
        "names nodes 1, 2, 3 and node.id is 4",
        "node.id=4",
        "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093");
  }

  @Test
  void severalVotersAreAQuorum() {
    QuorumSettings quorum =
        parse(
                "process.roles=broker,controller",
                "node.id=2",
                "controller.listener.names=controller",
                "listeners=PLAINTEXT://:9092,CONTROLLER://:9093",
                "controller.quorum.voters=1@a:9093,2@b:9093,3@c:9093")
            .cluster()
            .quorum();
    assertThat(quorum.isController()).isTrue();
    assertThat(quorum.listener()).isEqualTo("CONTROLLER");
    assertThat(quorum.voters()).containsOnlyKeys(1, 2, 3);
    assertThat(quorum.requestTimeoutMs()).isEqualTo(2_000);
  }
}
