package io.barnabas.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessLogsTest {
  @TempDir Path field;
  private ExtensionContext context;
  @RegisterExtension final BeforeEachCallback keepsContext = given -> context = given;

  @ParameterizedTest
  @ValueSource(strings = {"stdout", "stderr.3", "server.log", "typed12.out", "kafkaServer.out.1"})
  void aDefectInALogOfATemporaryFolderFailsTheTestOnce(String name, @TempDir Path parameter)
      throws Exception {
    for (Path folder : new Path[] {field, parameter}) {
      plant(folder.resolve("node-1").resolve(name));

      assertThatThrownBy(() -> new NoDefects().afterEach(context))
          .hasMessageContainingAll(name, "log retention", "at Retention.run");
      new NoDefects().afterEach(context);
    }
  }

  @Test
  void aDeletedLogStillFailsTheTest() throws IOException {
    Path log = plant(field.resolve("stdout"));
    ProcessLogs.collect(field);
    Files.delete(log);

    assertThatThrownBy(() -> new NoDefects().afterEach(context)).hasMessageContaining("retention");
  }

  @Test
  void recordsAreNoLog() throws IOException {
    plant(field.resolve("00000000000000000000.log"));

    assertThat(ProcessLogs.drain(field)).isEmpty();
  }

  private static Path plant(Path log) throws IOException {
    Files.createDirectories(log.getParent());
    String line = UUID.randomUUID() + " ERROR " + ProcessLogs.PREFIX + "log retention (#1)";
    return Files.writeString(log, "ready\n" + line + "\n\tat Retention.run\n");
  }
}
