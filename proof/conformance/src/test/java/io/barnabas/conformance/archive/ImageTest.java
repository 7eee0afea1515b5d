package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImageTest {
  private static final String READY = "Barnabas is ready";

  @TempDir Path folder;

  @Test
  void bothDockerfilesEndAlike() throws Exception {
    Path home = Archive.checkout().home();
    String ofArchive = Files.readString(home.resolve("build/archive/Dockerfile"));
    assertThat(home.resolve("Dockerfile"))
        .content()
        .endsWith(ofArchive.substring(ofArchive.indexOf("\nRUN ")));
  }

  @Tag("long")
  @ParameterizedTest
  @CsvSource({
    "1000680000, 0, /etc/confluent/docker/run",
    "4321, 4321, --override=num.partitions=1"
  })
  void itRunsReadOnlyAndOfflineAsAnyUser(int user, int group, String command) throws Exception {
    try (Container container = new Container(folder).restrictedTo(user, group)) {
      Job broker = container.start(command);
      broker.awaitOutput(READY);
      assertThat(
              container.exec(
                  """
          [ ! -w /tmp ]
          nc localhost 9092 < /dev/null
          wget -q -O - http://127.0.0.1:8048/ready
          echo hello | kafka-console-producer --bootstrap-server localhost:9092 --topic letters --compression-codec zstd
          kafka-broker-api-versions --bootstrap-server localhost:9092
          """))
          .contains("Produce(0): 0 to");
      broker.close();
      broker.awaitExit(143);
    }
    try (Container next = new Container(folder).restrictedTo(user, group)) {
      next.start(command).awaitOutput(READY);
      assertThat(next.kcat("", "-b localhost:9092 -C -t letters -e")).isEqualTo("hello\n");
    }
  }

  @Tag("long")
  @Test
  void aSettingThatAStepAppendsWinsOverTheVariables() throws Exception {
    try (Container container = new Container(folder).with("KAFKA_NUM_PARTITIONS=2")) {
      runWithStep(container, "echo num.partitions=3 >> /etc/kafka/kafka.properties")
          .awaitOutput(READY);
      container.kcat("hello", "-b localhost:9092 -P -t letters");
      assertThat(container.kcat("", "-b localhost:9092 -L -t letters")).contains("3 partitions");
    }
  }

  @Tag("long")
  @Test
  void aStepThatFailsStopsTheStart() throws Exception {
    try (Container container = new Container(folder)) {
      assertThat(runWithStep(container, "exit 7").awaitExit(7)).doesNotContain(READY);
    }
  }

  private static Job runWithStep(Container container, String line) throws Exception {
    return container.start(
        "sh", "-c", "cd /etc/confluent/docker; echo '" + line + "' >> ensure; ./run");
  }
}
