package io.barnabas.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.config.PropertiesText;
import io.barnabas.observability.logging.LogLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoggingSettingsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          logging.max.file.bytes=20971520 | server.log
          logging.max.file.bytes=1048576 | server.log server.log.1 server.log.2
          logging.max.file.bytes=1048576 logging.max.files=1 | server.log server.log.1
          logging.max.files=0 | ''
          """)
  void sizeAndCountDecideWhichFilesThereAre(String lines, String files) throws IOException {
    BrokerConfig config =
        BrokerConfig.parse(
            PropertiesText.parse(lines.replace(' ', '\n'), List.of()), new HostDefaults(1, "data"));
    // Write in several runs, because the queue drops lines that arrive too fast.
    for (int run = 0; run < 5; run++) {
      try (LogOutput output = LogOutput.open(config.logging(), Optional.of(folder), false)) {
        IntStream.range(0, 100).forEach(_ -> output.keep(LogLevel.INFO, "x".repeat(5_000)));
      }
    }

    try (Stream<Path> found = Files.list(folder)) {
      assertThat(
              found
                  .map(it -> it.getFileName().toString())
                  .filter(it -> it.startsWith("server.log"))
                  .sorted()
                  .collect(Collectors.joining(" ")))
          .isEqualTo(files);
    }
  }
}
