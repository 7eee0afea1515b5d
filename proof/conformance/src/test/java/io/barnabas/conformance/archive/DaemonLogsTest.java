package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the files that a broker started with {@code -daemon} writes to {@code LOG_DIR}. */
class DaemonLogsTest {
  private static final Pattern PID = Pattern.compile("Starting, process id (\\d+)");

  @TempDir Path folder;

  private final List<ProcessHandle> started = new ArrayList<>();

  @AfterEach
  void end() {
    started.forEach(ProcessHandle::destroyForcibly);
    started.forEach(process -> process.onExit().join());
  }

  @Test
  void aRestartKeepsTheLogsAndLevelsChangeWhileItRuns() throws Exception {
    int port = Ports.free();
    String loggers =
        "kafka-configs.sh --bootstrap-server 127.0.0.1:"
            + port
            + " --entity-type broker-loggers --entity-name 1 ";
    ProcessHandle first = start("data", port, "server.log", "");
    assertThat(run(loggers + "--alter --add-config kafka.request.logger=DEBUG"))
        .contains("Completed");
    assertThat(run(loggers + "--describe")).contains("kafka.request.logger=DEBUG", "root=INFO");
    try (Admin admin =
        Admin.create(
            Map.<String, Object>of(
                "bootstrap.servers", "127.0.0.1:" + port, "client.id", "me\nFORGED"))) {
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
    }
    first.destroy();
    first.onExit().join();
    String firstLog = read("server.log");

    start("data", port, "server.log", "--override logging.format=json");
    start("other", Ports.free(), "server-2.log", "");

    assertThat(firstLog)
        .contains("client id me\\nFORGED", "Barnabas is ready", "Shutdown complete")
        .doesNotContain("\nFORGED", "audit:");
    assertThat(read("audit.log"))
        .contains("CHANGED User:ANONYMOUS from 127.0.0.1: ALTER_CONFIGS CLUSTER");
    assertThat(read("server.log")).startsWith(firstLog);
    assertThat(read("server.log").substring(firstLog.length()).lines())
        .isNotEmpty()
        .allMatch(line -> line.startsWith("{\"timestamp\":"));
    assertThat(read("kafkaServer.out.1")).contains("is ready at 127.0.0.1:" + port);
    assertThat(run(loggers + "--describe")).contains("kafka.request.logger=INFO");
  }

  private ProcessHandle start(String data, int port, String log, String options)
      throws IOException {
    run(
        "kafka-server-start.sh -daemon --override node.id=1 --override console.port=-1 --override listeners=PLAINTEXT://127.0.0.1:%d --override log.dirs=%s %s"
            .formatted(port, folder.resolve(data), options));
    Eventually.holds(
        () -> read(log).contains("is ready at 127.0.0.1:" + port) && lastStarted(log).isPresent(),
        () -> read(log));
    started.add(lastStarted(log).orElseThrow());
    return started.getLast();
  }

  private Optional<ProcessHandle> lastStarted(String log) {
    return ProcessHandle.of(
        Long.parseLong(PID.matcher(read(log)).results().toList().getLast().group(1)));
  }

  private String run(String line) throws IOException {
    Command command =
        Command.run(
            "",
            List.of(
                "sh",
                "-c",
                "LOG_DIR='%s' '%s'/bin/%s"
                    .formatted(folder.resolve("logs"), Archive.checkout().home(), line)));
    assertThat(command.exitCode()).as(command.errors()).isZero();
    return command.output();
  }

  private String read(String log) {
    Path file = folder.resolve("logs").resolve(log);
    try {
      return Files.exists(file) ? Files.readString(file) : "";
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
