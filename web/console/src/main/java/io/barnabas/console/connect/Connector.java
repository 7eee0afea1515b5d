package io.barnabas.console.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.console.web.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A connector as the console shows it. The class name is the only part of its config that is
 * included.
 *
 * @param type source or sink
 */
record Connector(String name, String type, String className, Status status, List<Task> tasks) {
  private static final int MAX_TRACE_CHARS = 20_000;

  /**
   * The status of a connector or task.
   *
   * @param trace the failure's stack trace with the config's secrets redacted, or empty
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
