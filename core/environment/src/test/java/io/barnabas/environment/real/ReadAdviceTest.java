package io.barnabas.environment.real;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.nio.channels.FileChannel;
import java.nio.channels.FileChannel.MapMode;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@DisabledOnOs(OS.WINDOWS)
class ReadAdviceTest {
  @TempDir Path folder;

  /** The positions begin a page of 4, 16 or 64 KB, or none. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 4 << 10, 16 << 10, 64 << 10, 100_001})
  void theSystemTakesAdviceAtAnyPosition(int position) throws IOException {
    Path file = Files.write(folder.resolve("segment"), new byte[256 << 10]);

    try (FileChannel channel = FileChannel.open(file);
        Arena arena = Arena.ofConfined()) {
      assertThat(ReadAdvice.willNeed(channel.map(MapMode.READ_ONLY, position, 10_000, arena)))
          .isTrue();
    }
  }
}
