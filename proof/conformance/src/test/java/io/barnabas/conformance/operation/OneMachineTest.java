package io.barnabas.conformance.operation;

import static io.barnabas.conformance.operation.Machines.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Goes the whole way over ssh with the smallest cluster. */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("long")
class OneMachineTest {
  @Test
  void aNodeIsInstalledStartedUpgradedAndStopped(@TempDir Path folder) throws IOException {
    try (Machines machines = new Machines(folder)) {
      machines.name("kafka1");
      assertThat(machines.type(cluster("distribute"))).contains("node 1 is set up");
      assertThat(machines.type(cluster("start"))).contains("The cluster is ready");

      machines.type("touch libs/new; " + cluster("distribute"));
      assertThat(machines.refused(cluster("rolling-restart"))).contains("no majority");
      machines.refused("test -e ../kafka1/barnabas-node/libs/new");
      machines.type(cluster("rolling-restart --allow-outage"));
      machines.type("test -e ../kafka1/barnabas-node/libs/new");

      machines.type(cluster("stop"));
      assertThat(machines.refused(cluster("status"))).contains("not all runs on kafka1");
    }
  }
}
