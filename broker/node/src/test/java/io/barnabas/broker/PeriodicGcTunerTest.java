package io.barnabas.broker;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.simulated.SimulatedWorld;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeriodicGcTunerTest {
  private static final String OPTION = "G1PeriodicGCInterval";

  @ParameterizedTest
  @CsvSource({"60000,1000,60000", "60000,100000,500000", "0,100000,0", "90000,100000,90000"})
  void onlyTheScriptsIntervalGrowsWithThePartitions(
      String given, long partitions, String expected) {
    SimulatedWorld world = new SimulatedWorld(1);
    Shard home = world.start(world.newVolume(Path.of("/data")), 1).shards().getFirst();
    home.stateMemory().of(StateMemory.Kind.PARTITIONS).set(partitions * 5_120);
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    String before = jvm.getVMOption(OPTION).getValue();
    try {
      jvm.setVMOption(OPTION, given);
      new PeriodicGcTuner(home).start();
      assertThat(jvm.getVMOption(OPTION).getValue()).isEqualTo(expected);
    } finally {
      jvm.setVMOption(OPTION, before);
    }
  }
}
