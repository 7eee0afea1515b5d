package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Without memory a broker could only go on without what it could not do. */
class OutOfMemoryTest {
  private final Archive checkout = Archive.checkout();
  private final String server = "localhost:" + Ports.free();
  @TempDir Path data;

  /** The checkout's first start builds and rehearses; a test has not that much time. */
  @BeforeAll
  static void prepare() throws IOException, InterruptedException {
    assertThat(Archive.made()).isNotEmpty();
  }

  @Test
  void theBrokerSaysSoAndEndsAndTheNextOneHasEverything() throws IOException, InterruptedException {
    Process small = start(checkout.with("KAFKA_HEAP_OPTS=-Xmx24m"));
    try {
      run("", "kafka-topics.sh", "--create", "--topic", "greetings");
      run("hello\n", "kafka-console-producer.sh", "--topic", "greetings");
      Process tooMuch =
          checkout.start(
              "kafka-topics.sh",
              "--create",
              "--topic",
              "many",
              "--partitions",
              "10000",
              "--bootstrap-server",
              server);
      assertThat(small.waitFor()).isEqualTo(3);
      tooMuch.destroyForcibly();
      assertThat(small.inputReader().lines())
          .anyMatch(line -> line.startsWith("Terminating due to java.lang.OutOfMemoryError"));
    } finally {
      small.destroyForcibly();
    }

    Process next = start(checkout);
    try {
      assertThat(
              run(
                  "",
                  "kafka-console-consumer.sh",
                  "--topic",
                  "greetings",
                  "--from-beginning",
                  "--max-messages",
                  "1"))
          .isEqualTo("hello\n");
    } finally {
      next.destroyForcibly().waitFor();
    }
  }

  private Process start(Archive from) throws IOException {
    Process broker =
        from.start(
            "kafka-server-start.sh",
            "--override",
            "listeners=PLAINTEXT://" + server,
            "--override",
            "log.dirs=" + data,
            "--override",
            // Without this the broker refuses the topic that is to exhaust it.
            "max.broker.partitions=20000");
    // Before that it may tell how far the opening of the logs has come.
    String line = broker.inputReader().readLine();
    while (line != null && !line.startsWith("Barnabas is ready at ")) {
      line = broker.inputReader().readLine();
    }
    assertThat(line).isNotNull();
    return broker;
  }

  private String run(String input, String script, String... arguments) throws IOException {
    String[] all = new String[arguments.length + 2];
    System.arraycopy(arguments, 0, all, 0, arguments.length);
    all[arguments.length] = "--bootstrap-server";
    all[arguments.length + 1] = server;
    Command result = checkout.run(input, script, all);
    assertThat(result.exitCode()).as(result.errors()).isZero();
    return result.output();
  }
}
