package io.barnabas.conformance.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ClientProperties;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.console.ConsoleApi;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.connect.ConnectAddress;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.http.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a standalone console against a real Connect worker, with a sink whose output folder is
 * missing.
 */
@Tag("long")
class ConnectorsPageTest {
  private static final String API = "/api/clusters/main/api";

  @Test
  @Timeout(300)
  void aFailedTaskIsShownRestartedAndReconfigured(@TempDir Path folder) throws IOException {
    Path missing = folder.resolve("s3cret");
    try (BrokerProcess process =
            BrokerProcess.start(BrokerSettings.in(folder.resolve("broker")).forGroups());
        Worker worker = new Worker(process.broker(), "sinks", folder.resolve("worker"));
        Console console = consoleOf(process.broker().bootstrapServers(), worker.url(), folder)) {
      ConsoleApi api = new ConsoleApi(console.url());
      worker.run(
          "to%20file",
          """
          {"connector.class": "org.apache.kafka.connect.file.FileStreamSinkConnector",
           "topics": "lines", "file": "%s/out", "store.password": "s3cret"}
          """
              .formatted(missing));

      awaitTask(api, "FAILED");
      assertThat(api.get(API + "/connectors"))
          .contains("to file", "FileStreamSinkConnector", "ConnectException", "[hidden]/out")
          .doesNotContain("s3cret");
      assertThat(api.post(API + "/connectors/to%20file/tasks/0/restart", "")).contains("done");
      Files.createDirectories(missing);
      Eventually.holds(
          () -> api.post(API + "/connectors/to%20file/restart", "").contains("done"),
          worker::output);
      awaitTask(api, "RUNNING");

      reconfigure(api, worker, missing.resolve("moved"));

      assertThat(api.post(API + "/connectors/none/restart", "")).contains("responds with HTTP");
      assertThat(api.get(API + "/audit"))
          .contains("restart connector to file", "restart task 0 of connector to file");
    }
  }

  private static void reconfigure(ConsoleApi api, Worker worker, Path file) {
    String config = API + "/connectors/to%20file/config";
    assertThat(api.json(config).path("store.password").asText()).isEqualTo("[hidden]");
    assertThat(api.post(config, "{'values':{'tasks.max':'s3cret'}}"))
        .contains("Invalid value [hidden] for configuration tasks.max");
    assertThat(api.post(config, "{'values':{'file':'%s'}}".formatted(file))).contains("done");
    Eventually.holds(() -> Files.exists(file), worker::output);
    assertThat(new ConsoleApi(worker.url()).get("/connectors/to%20file/config"))
        .contains("\"store.password\":\"s3cret\"")
        .doesNotContain("tasks.max");
    assertThat(api.get(API + "/audit"))
        .contains("set file of connector to file")
        .doesNotContain("s3cret");
  }

  private static Console consoleOf(String servers, String connect, Path folder) throws IOException {
    return Console.startAlone(
        new ConsoleConfig(
                "localhost",
                0,
                false,
                List.of(folder),
                "",
                folder,
                Optional.empty(),
                HistoryAddress.Login.NONE,
                List.of(),
                Map.of(),
                Map.of())
            .withConnect(Map.of("main", ConnectAddress.parse(connect))),
        Site.DIRECT,
        List.of(
            new ClusterAddress("main", servers, () -> servers, new ClientProperties(Map.of()))));
  }

  private static void awaitTask(ConsoleApi api, String state) {
    Eventually.holds(
        () ->
            api.json(API + "/connectors")
                .at("/connectors/0/tasks/0/status/state")
                .asText()
                .equals(state),
        () -> api.get(API + "/connectors"));
  }
}
