package io.barnabas.broker.security;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the transports that a node creates at startup, without opening connections. */
class SecuredNetworkTest {
  @ParameterizedTest
  @CsvSource({
    ",",
    "security.inter.broker.protocol, SASL_SSL",
    "inter.broker.listener.name, INTERNAL"
  })
  void aDedicatedControllerNeedsOnlyItsOwnListenerInTheMap(String name, String value) {
    Map<String, String> properties =
        new HashMap<>(
            Map.of(
                "node.id", "1",
                "process.roles", "controller",
                "controller.listener.names", "CONTROLLER",
                "listeners", "CONTROLLER://127.0.0.1:19093",
                "listener.security.protocol.map", "CONTROLLER:PLAINTEXT"));
    if (name != null) {
      properties.put(name, value);
    }
    BrokerConfig config = BrokerConfig.parse(properties, new HostDefaults(1, "/data"));

    try (SecuredNetwork network = new SecuredNetwork(config, null)) {
      assertThatNoException().isThrownBy(network::toBrokers);
      assertThatNoException().isThrownBy(network::toControllers);
    }
  }
}
