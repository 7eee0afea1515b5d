package io.barnabas.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.network.BrokerAddress;
import java.io.IOException;
import java.net.BindException;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class PodStateTest {
  private static int freePort() throws IOException {
    for (int port = 27_100; ; port++) {
      try (var _ = new ServerSocket(port)) {
        return port;
      } catch (BindException _) {
        // Try the next port.
      }
    }
  }

  @Test
  void onlyThePodThatIsNamedTellsItsState() throws IOException {
    var pod = new BrokerAddress("127.0.0.1", freePort());
    try (var _ = new PodState(pod, PodState.EMPTY)) {
      assertThat(PodState.is(pod, PodState.EMPTY)).isTrue();
      assertThat(PodState.is(pod, PodState.PAUSED)).isFalse();
      assertThat(PodState.is(new BrokerAddress("localhost", pod.port()), PodState.EMPTY)).isFalse();
    }
  }

  @Test
  void anOpenPortIsNoAnswer() throws IOException {
    try (var sidecar = new ServerSocket(freePort())) {
      var pod = new BrokerAddress("127.0.0.1", sidecar.getLocalPort());
      assertThat(PodState.is(pod, PodState.EMPTY)).isFalse();
    }
  }
}
