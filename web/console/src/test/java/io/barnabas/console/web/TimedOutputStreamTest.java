package io.barnabas.console.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.observability.web.TimedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class TimedOutputStreamTest {
  @Test
  void aWriteThatNobodyReadsFails() throws IOException {
    Pipe pipe = Pipe.open();
    try (var _ = pipe.source()) {
      OutputStream out =
          new TimedOutputStream(Channels.newOutputStream(pipe.sink()), Duration.ofMillis(20));
      FutureTask<Boolean> write =
          new FutureTask<>(
              () -> {
                out.write(new byte[4 << 20]);
                return true;
              });
      Thread.startVirtualThread(write);
      assertThatThrownBy(write::get).hasCauseInstanceOf(IOException.class);
      assertThat(pipe.sink().isOpen()).isFalse();
    }
  }
}
