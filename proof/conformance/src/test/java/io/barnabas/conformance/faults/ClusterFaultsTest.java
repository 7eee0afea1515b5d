package io.barnabas.conformance.faults;

import io.barnabas.conformance.aged.Client;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@link FaultRun} in namespaces of its own, so that no process, link or mount outlives it. It
 * needs root, iproute2, xfsprogs and strace. {@code -Dfaults=KILL_ACTIVE,SLOW_SYNCS} chooses
 * faults, and {@code -Dfaults.settings=name=value,...} adds to the nodes' settings.
 */
@Isolated("no client may time out, and other tests would starve its nodes")
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ClusterFaultsTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void clientsSeeNoAnomalyWhenTheActiveControllerIsKilled()
      throws IOException, InterruptedException {
    assertNoAnomaly("KILL_ACTIVE");
  }

  @Test
  @Tag("long")
  void clientsSeeNoErrorAndNoAnomalyWhateverHappens() throws IOException, InterruptedException {
    assertNoAnomaly(System.getProperty("faults", ""));
  }

  /** {@code -Dhiccups.kafka=true} runs Apache Kafka 4.4 instead, for its figures. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void hiccupsLoseNothingAndThoseOfManyElectNobody(boolean hasDedicatedController)
      throws IOException, InterruptedException {
    Namespaces.run(
        HiccupRun.class,
        folder,
        Boolean.toString(!Boolean.getBoolean("hiccups.kafka")),
        Boolean.toString(hasDedicatedController));
  }

  /** {@code -Dhiccups.kafka=true} applies here too. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("long")
  void troubleThatKafkaSitsOutCostsNoRecord(boolean hasDedicatedController)
      throws IOException, InterruptedException {
    String isOurs = Boolean.toString(!Boolean.getBoolean("hiccups.kafka"));
    if (hasDedicatedController) {
      Namespaces.run(FailoverRun.class, folder, isOurs);
    } else {
      Namespaces.run(
          FailoverRun.class,
          folder,
          isOurs,
          Client.nodeScript("numbers.mjs"),
          Client.goProgram("numbers"));
    }
  }

  private void assertNoAnomaly(String faults) throws IOException, InterruptedException {
    Namespaces.run(FaultRun.class, folder, faults, System.getProperty("faults.settings", ""));
  }
}
