package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.conformance.broker.Ports;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the id that a new broker gets if none is configured. */
@Tag("long")
@Timeout(200)
class BrokerIdsTest {
  @TempDir Path folder;

  @Test
  void itIsAboveTheReservedOnesUnlessGenerationIsOff() throws Exception {
    try (Ensemble ensemble = Ensemble.of(folder, 1)) {
      assertStartsAs(5001, ensemble, "reserved.broker.max.id", "5000");
      assertStartsAs(1, ensemble, "broker.id.generation.enable", "false");
    }
  }

  private void assertStartsAs(int id, Ensemble ensemble, String name, String value) {
    assertThat(ensemble.text("/brokers/ids/" + id)).isEmpty();
    Map<String, String> settings =
        Map.of(
            "zookeeper.connect",
            ensemble.address(),
            "listeners",
            "PLAINTEXT://127.0.0.1:" + Ports.free(),
            name,
            value);
    BrokerProcess broker =
        BrokerProcess.start(
            BrokerConfig.parse(settings, new HostDefaults(3, folder.resolve(name).toString())));
    try {
      assertThat(ensemble.text("/brokers/ids/" + id)).contains("PLAINTEXT");
    } finally {
      broker.stop();
    }
  }
}
