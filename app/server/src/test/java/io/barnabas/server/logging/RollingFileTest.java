package io.barnabas.server.logging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RollingFileTest {
  @TempDir Path folder;

  private static byte[] line(int number) {
    return "%09d\n".formatted(number).getBytes(UTF_8);
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "my logs (old)", "${HOME}", "a{b},c.gz"})
  void filesRollWithinTheirBoundsAcrossRestarts(String name) throws IOException {
    Path logs = Files.createDirectory(folder.resolve(name));
    for (int run = 0; run < 7; run++) {
      RollingFile file = new RollingFile(logs.resolve("server.log"), 100, 2);
      for (int i = 0; i < 7; i++) {
        assertThat(file.write(line(run * 7 + i))).isTrue();
      }
      file.close();
    }

    assertThat(logs.toFile().list())
        .containsExactlyInAnyOrder("server.log", "server.log.1", "server.log.2");
    List<Integer> kept = new ArrayList<>();
    for (String file : List.of("server.log.2", "server.log.1", "server.log")) {
      Files.readAllLines(logs.resolve(file)).forEach(it -> kept.add(Integer.parseInt(it)));
    }
    assertThat(kept).isEqualTo(IntStream.range(20, 49).boxed().toList());
  }

  @Test
  void aFullDiskIsReportedAndWritingGoesOnAfterIt() throws IOException {
    Path path = Files.createSymbolicLink(folder.resolve("server.log"), Path.of("/dev/full"));
    RollingFile file = new RollingFile(path, 100, 2);
    assertThat(file.write(line(1))).isFalse();
    assertThat(file.write(line(2))).isFalse();

    Files.delete(path);
    assertThat(file.write(line(3))).isTrue();
    assertThat(path).hasBinaryContent(line(3));

    Files.delete(path);
    assertThat(file.write(line(4))).isTrue();
    file.close();
    assertThat(path).hasBinaryContent(line(4));
  }
}
