package io.barnabas.console.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A connector as pages show it. Of its config only the class is here.
 *
 * @param type source or sink
 */
record Connector(String name, String type, String className, Status status, List<Task> tasks) {
  private static final int MAX_TRACE_CHARS = 20_000;

  /**
   * Of a connector or a task.
   *
   * @param trace why it failed, without the secrets of its config; or empty
   */
  record Status(String state, String worker, String trace) {}

  record Task(int id, Status status) {}

  /** Reads an element of {@link ConnectClient#connectors}. */
  static Connector of(String name, JsonNode described) {
    JsonNode config = described.at("/info/config");
    Secrets secrets = ConnectorConfig.of(config).secrets();
    JsonNode status = described.path("status");
    List<Task> tasks = new ArrayList<>();
    status
        .path("tasks")
        .forEach(task -> tasks.add(new Task(task.path("id").asInt(), statusOf(task, secrets))));
    return new Connector(
        name,
        status.path("type").asText(),
        config.path("connector.class").asText(),
        statusOf(status.path("connector"), secrets),
        tasks);
  }

  private static Status statusOf(JsonNode status, Secrets secrets) {
    String trace = secrets.hiddenIn(status.path("trace").asText(""));
    return new Status(
        status.path("state").asText("UNKNOWN"),
        status.path("worker_id").asText(""),
        trace.length() > MAX_TRACE_CHARS ? trace.substring(0, MAX_TRACE_CHARS) + "…" : trace);
  }

  /** The states of the connector and of its tasks, for a search. */
  String states() {
    return Stream.concat(Stream.of(status), tasks.stream().map(Task::status))
        .map(Status::state)
        .collect(Collectors.joining(" "));
  }
}
