package io.barnabas.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestBodyTest {
  private final List<Integer> bytesPerDemand = new ArrayList<>();
  private final RequestBody body = new RequestBody(Duration.ofMinutes(1), () -> {});

  /** Offers pieces as the event loop does, until it has to pause, and then reads them. */
  private void fillAndDrain() throws IOException {
    int bytes = RequestBody.AHEAD_BYTES;
    while (body.offer(new byte[RequestBody.AHEAD_BYTES], false)) {
      bytes += RequestBody.AHEAD_BYTES;
    }
    bytesPerDemand.add(body.readNBytes(bytes).length);
  }

  @Test
  void theReadAheadGrowsWithWhatTheHandlerHasReadUpToALimit() throws IOException {
    for (int i = 0; i < 30; i++) {
      fillAndDrain();
    }
    assertThat(bytesPerDemand).isSorted().endsWith(RequestBody.MAX_AHEAD_BYTES);
    assertThat(bytesPerDemand.subList(0, 4)).containsOnly(RequestBody.AHEAD_BYTES);
  }
}
