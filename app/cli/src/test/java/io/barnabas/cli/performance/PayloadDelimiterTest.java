package io.barnabas.cli.performance;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PayloadDelimiterTest {
  @Test
  void theDelimiterIsARegularExpression(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("payloads"), "a|b\t\tc");
    Payloads payloads = Payloads.ofFile(file, "\\||\\t+", new Random(1));
    assertThat(LongStream.range(0, 50).mapToObj(it -> new String(payloads.next(it), UTF_8)))
        .containsOnly("a", "b", "c");
    assertThatThrownBy(() -> Payloads.ofFile(file, "(", new Random(1)))
        .hasMessageContaining("regular expression");
  }
}
