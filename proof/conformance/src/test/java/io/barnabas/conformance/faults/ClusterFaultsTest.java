package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
  private static final String APART =
      "unshare --net --mount --pid --fork --kill-child --mount-proc";
  private static final String AS_ROUTER =
      "mount -t tmpfs none /run; ip link set lo up; echo 1 > /proc/sys/net/ipv4/ip_forward; exec \"$@\"";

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
    assumeTrue(
        Command.run("", List.of("sh", "-c", APART + " which ip mkfs.xfs strace")).exitCode() == 0,
        "needs root, iproute2, xfsprogs and strace");
    List<String> command = new ArrayList<>(List.of(APART.split(" ")));
    command.addAll(List.of("sh", "-ec", AS_ROUTER, "router"));
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), FaultRun.class.getName()));
    command.addAll(List.of(folder.toString(), faults, System.getProperty("faults.settings", "")));
    Path output = folder.resolve("output");
    Process run =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      assertThat(run.waitFor()).as("the nodes' logs are in %s", folder).isZero();
    } finally {
      run.destroyForcibly();
      System.out.print(Files.readString(output));
    }
  }
}
