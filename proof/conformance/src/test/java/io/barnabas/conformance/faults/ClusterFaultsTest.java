package io.barnabas.conformance.faults;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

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

  private void assertNoAnomaly(String faults) throws IOException, InterruptedException {
    Namespaces.run(FaultRun.class, folder, faults, System.getProperty("faults.settings", ""));
  }
}
