package io.barnabas.conformance.kubernetes;

import io.barnabas.conformance.archive.Docker;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Helm chart under a real kubelet. A failure keeps the folder, with the pods' logs. */
@Tag("long")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
class KubernetesTest {
  private static Path images;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  Path folder;

  @BeforeAll
  static void buildImages(@TempDir Path folder) throws Exception {
    try (Docker docker = Docker.start(folder)) {
      docker.buildPreviousRelease("previous");
      String tags =
          docker
              .box()
              .output(
                  """
                  '%s/proof/conformance/base-images' tools:1 kcat iptables busybox-static > /dev/null
                  for image in barnabas previous; do
                    version=$(docker run --rm $image barnabas --version | cut -d ' ' -f 2)
                    for name in barnabas registry.example.com/barnabas mirror.example.com/example/barnabas; do
                      docker tag $image $name:$version; printf '%%s ' $name:$version
                    done
                  done
                  """
                      .formatted(Docker.CHECKOUT));
      images = Kubernetes.save(docker, tags + "tools:1");
    }
  }

  @Test
  void theManualsCommandsWorkThroughAnUpgradeFromThePreviousRelease() throws Exception {
    play(PageScenario.class);
  }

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
    new Kubernetes(List.of(images), helm, controllerGates).play(folder, scenario);
  }
}
