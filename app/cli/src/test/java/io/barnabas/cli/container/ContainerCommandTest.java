package io.barnabas.cli.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.ToolRun;
import io.barnabas.log.directory.DirectorySurvey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ContainerCommandTest {
  @TempDir private Path root;

  private void start(String variable) {
    Map<String, String> variables =
        Map.of("CLUSTER_ID", "c", "KAFKA_LOG_DIRS", root.resolve("data").toString(), variable, "x");
    ToolRun run =
        ToolRun.of(
            console -> new ContainerCommand(console, variables, root, Path.of("../..")),
            "--write=" + root.resolve("written"));
    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"HOSTNAME, true", "KUBERNETES_SERVICE_HOST, false", "POD_NAME, false"})
  void anEmptyVolumeIsMarkedOnceExceptInAPod(String variable, boolean isMarked) throws IOException {
    Path mark = root.resolve("data").resolve(DirectorySurvey.AUTO_FORMATTED);
    start(variable);
    assertThat(Files.deleteIfExists(mark)).isEqualTo(isMarked);

    start(variable);
    assertThat(mark).doesNotExist();
  }
}
