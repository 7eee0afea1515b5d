package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class ReadmeTest {
  @Test
  void theChineseCommandsAreTheEnglishOnes() {
    assertThat(commands("README.zh-CN.md")).hasSize(3).isEqualTo(commands("README.md"));
  }

  private static List<String> commands(String page) {
    return Pattern.compile("(?s)```sh\n(.*?)```")
        .matcher(Checkout.around(Path.of("")).read(Path.of(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}
