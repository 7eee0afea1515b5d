package io.barnabas.conformance.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Terminal;
import io.barnabas.conformance.broker.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each scenario is a process, because its clients must be in the pods' network. A failure keeps the
 * folder, with the pods' logs.
 */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class KubernetesTest {
  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @Test
  void transactionsOutliveRollsCrashesScalingAndAnUninstall() throws Exception {
    play(LifeScenario.class);
  }

  @Test
  void oneNodeGrowsToThreeWhichOutliveTheFirstVolume() throws Exception {
    play(GrowthScenario.class);
  }

  @Test
  void aStallUnreadiesNoPodAndABrokenPodIsReplacedOnEveryVersion() throws Exception {
    play(RollScenario.class, Programs.helm(), "MaxUnavailableStatefulSet=true");
  }

  @Test
  void theOptionsWorkTogether() throws Exception {
    play(OptionsScenario.class);
  }

  @Test
  void securityStaysOnUntilItIsTurnedOff() throws Exception {
    play(SafeguardScenario.class);
  }

  @Test
  void aSubchartIsUpgradedAndRestoredByHelm3() throws Exception {
    play(SubchartScenario.class, Programs.helm3(), "");
  }

  @Test
  void aSubchartIsUpgradedAndRestoredByHelm4() throws Exception {
    play(SubchartScenario.class);
  }

  private void play(Class<?> scenario) throws Exception {
    play(scenario, Programs.helm(), "");
  }

  private void play(Class<?> scenario, Path helm, String controllerGates) throws Exception {
    Programs.assumeWorks("unshare --net --mount which ip bwrap busybox python3 openssl kcat curl");
    // Builds the checkout if necessary. The pods run it in place of the image.
    new Terminal(folder, Map.of())
        .begin("'%s/bin/barnabas' --version".formatted(Programs.CHECKOUT))
        .awaitExit(0);
    List<String> command =
        Command.ofJava(System.getProperty("java.class.path"), scenario.getName(), List.of());
    command.addAll(1, List.of("-Dsun.net.inetaddr.ttl=1", "-Dsun.net.inetaddr.negative.ttl=1"));
    command.addAll(
        0, List.of("bash", Programs.RESOURCES + "/with-cluster.sh", Programs.CHECKOUT.toString()));
    Path log = folder.resolve("scenario.log");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder
        .environment()
        .put("PATH", helm + ":" + Programs.controlPlane() + ":" + System.getenv("PATH"));
    builder.environment().put("CONTROLLER_GATES", controllerGates);
    Process process = builder.redirectErrorStream(true).redirectOutput(log.toFile()).start();
    try {
      int code = process.waitFor();
      assertThat(code).as("%s%n%s", log, Files.readString(log)).isZero();
    } finally {
      process.destroyForcibly();
    }
  }
}
