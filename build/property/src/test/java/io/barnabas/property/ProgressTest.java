package io.barnabas.property;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ProgressTest {
  @Test
  void namesOneTestInFiveMinutes() {
    AtomicLong nanos = new AtomicLong();
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Progress progress = new Progress(nanos::get, new PrintStream(out, true, UTF_8));

    for (int minute = 1; minute <= 12; minute++) {
      nanos.addAndGet(Duration.ofMinutes(1).toNanos());
      progress.ended("LongTest#minute" + minute);
    }

    assertThat(out.toString(UTF_8).lines())
        .containsExactly(
            "Tests are still running. The last to end was LongTest#minute5",
            "Tests are still running. The last to end was LongTest#minute10");
  }
}
