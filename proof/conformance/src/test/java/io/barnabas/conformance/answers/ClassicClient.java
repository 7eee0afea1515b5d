package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A member of a classic group. Its JoinGroup and SyncGroup requests can stay pending while other
 * members send requests.
 */
final class ClassicClient implements Workload.Client {
  private final Workload load;
  private final String name;
  private final String instance;
  private final String joinVersion;
  private String topics;
  private String memberId = "";
  private int generation = -1;
  private String assignments = "";
  private String next = "$join";
  private @Nullable String waiting;

  ClassicClient(Workload load, String name) {
    this.load = load;
    this.name = name;
    instance = load.draw("(null|null|'" + name + "')");
    joinVersion = load.draw(instance.equals("null") ? "(0|1|2|3|4|5|6|7|8|9)" : "(5|6|7|8|9)");
    topics = load.draw("$subscription");
  }

  @Override
  public void step() throws IOException {
    topics = load.draw("(" + topics + "!$subscription)");
    ask("(" + next + "|" + next + "|" + next + "|$anyClassic)");
    if (!instance.equals("null") && Boolean.parseBoolean(load.draw("(false!true)"))) {
      rejoin(""); // a static member restarts
    }
  }

  /**
   * Completes a rebalance. Between a group's downgrade and its next rebalance, members have their
   * target assignment in Kafka but their previous assignment in Barnabas.
   */
  @Override
  public void onMemberLeft() throws IOException {
    if (!memberId.isEmpty() || !instance.equals("null")) {
      ask("$plainJoin");
      ask("$plainSync");
    }
  }

  private void ask(String pattern) throws IOException {
    load.set("name", name)
        .set("instance", instance)
        .set("version", joinVersion)
        .set("subscribed", topics)
        .set("member", memberId)
        .set("generation", generation)
        .set("epoch", Workload.near(generation))
        .set("assignments", assignments);
    String request = waiting != null ? waiting : load.draw(pattern);
    JsonNode answer = load.ask(request);
    waiting = answer.asText().equals(Interview.WAITS) ? request : null;
    switch (waiting != null ? "" : answer.path("errorCode").asText(request.split(" ", 2)[0])) {
      case "JoinGroup" -> onJoined(answer);
      case "SyncGroup" -> next = "($heartbeat|$memberCommit)";
      case "MEMBER_ID_REQUIRED" -> rejoin(answer.path("memberId").asText());
      case "REBALANCE_IN_PROGRESS", "ILLEGAL_GENERATION" -> rejoin(memberId);
      case "UNKNOWN_MEMBER_ID", "FENCED_INSTANCE_ID" ->
          rejoin(request.startsWith("JoinGroup") ? "" : memberId);
      case "LeaveGroup" -> rejoin(Workload.isSuccess(answer) ? "" : memberId);
      default -> {}
    }
  }

  private void rejoin(String id) {
    memberId = id;
    next = "$join";
  }

  private void onJoined(JsonNode answer) {
    memberId = answer.path("memberId").asText();
    generation = answer.path("generationId").asInt();
    List<String> members = answer.path("members").findValuesAsText("memberId");
    assignments =
        IntStream.range(0, members.size())
            .mapToObj(
                i ->
                    "{memberId: '%s', assignment: {topic: '~a', partitions: [%d]}}"
                        .formatted(members.get(i), i))
            .collect(Collectors.joining(", "));
    next = "$sync";
  }
}
