package io.barnabas.cli.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.cli.front.BarnabasCommand;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DoctorTest {
  @TempDir Path folder;

  @Test
  void aHealthyBrokerIsToldSo() {
    ToolRun run = doctor(Map.of());
    assertThat(run.exitCode()).as(run.out()).isZero();
    assertThat(run.out())
        .contains("ok       Broker 1 tells clients to come to 127.0.0.1:", "and answers there")
        .contains("The active controller is node 1", "No partition is offline")
        .contains("settings agree", "GB left in " + folder);
  }

  /** The fault that most people have who run a broker in a container. */
  @Test
  void anAddressThatClientsCantReachIsNamedWithTheSettingToChange() {
    ToolRun run = doctor(Map.of("advertised.listeners", "PLAINTEXT://broker.invalid:9092"));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("fault    Broker 1 tells clients to come to broker.invalid:9092. From here that")
        .contains("Set advertised.listeners in the configuration of broker 1");
  }

  @Test
  void settingsThatContradictEachOtherAreFound() {
    ToolRun run = doctor(Map.of("min.insync.replicas", "3", "default.replication.factor", "2"));
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out())
        .contains("New topics want 2 replicas, and there are 1 brokers")
        .contains("min.insync.replicas=3");
  }

  private ToolRun doctor(Map<String, String> settings) {
    try (TestBroker broker = TestBroker.start(folder, settings)) {
      return ToolRun.of(BarnabasCommand::create, "doctor", "--bootstrap-server", broker.server());
    }
  }
}
