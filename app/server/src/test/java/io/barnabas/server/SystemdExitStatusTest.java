package io.barnabas.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.storage.ForeignDirectoryException;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.Volume.Mount;
import java.net.BindException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

/** Tests which failed starts systemd repeats. */
class SystemdExitStatusTest {
  private final Systemd systemd = Systemd.of(Map.of("NOTIFY_SOCKET", "/unused"));

  @Test
  void anInvalidSettingHasItsOwnStatusOnlyUnderSystemd() {
    Throwable invalid =
        new InvalidConfigException(
            "line 3", new InvalidConfigException("not a number", new NumberFormatException()));

    assertThat(systemd.exitStatus(new CompletionException(invalid))).isEqualTo(78);
    assertThat(Systemd.of(Map.of()).exitStatus(invalid)).isEqualTo(1);
  }

  @Test
  void whatMayOnlyBeLateIsTriedAgain() {
    assertThat(
            new Throwable[] {
              new InvalidConfigException("The plugin fails", new ConnectException()),
              new CompletionException(new BindException("Cannot assign requested address")),
              ForeignDirectoryException.missing("not mounted"),
              new IllegalArgumentException("a defect")
            })
        .allMatch(failure -> systemd.exitStatus(failure) == 1);
  }

  @Test
  void anotherNodesFolderIsFinalButAnUnmountedOneIsNot() {
    SimulatedBroker foreign = SimulatedBroker.started(1);
    foreign.stop();
    foreign.set("node.id", "8");
    assertThat(systemd.exitStatus(foreign.failedStart())).isEqualTo(78);

    SimulatedBroker unmounted = new SimulatedBroker(1);
    Path folder = Path.of("/disk/data");
    unmounted.volume().setMount(folder, new Mount(folder, false));
    assertThat(systemd.exitStatus(unmounted.failedStart())).isEqualTo(1);
  }
}
