package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A member of a consumer, share or streams group, which reports what it was last assigned. */
final class HeartbeatClient implements Workload.Client {
  private final Workload load;
  private final String kind;
  private final String name;
  private final String instance;
  private boolean isMember;
  private int twins;
  private int starts;
  private int epoch;
  private String owned = "[]";

  HeartbeatClient(Workload load, String kind, String name) {
    this.load = load;
    this.kind = kind;
    this.name = name;
    instance = load.draw("(null|null|'" + name + "'!'shared')");
  }

  @Override
  public void step() throws IOException {
    // This id sorts after the ids that brokers generate for classic members.
    String member = "zzz~" + name + starts;
    String sent =
        kind.equals("share")
            ? (epoch == 0 ? "999" : "('epoch-of-" + member + "'!999)")
            : Workload.near(epoch);
    load.set("name", name)
        .set("member", member)
        .set("instance", instance)
        .set("epoch", sent)
        .set("owned", owned);
    // Kafka does not let a static member join again while it is in the group.
    String join = isMember && !instance.equals("null") ? "(Leave!(Leave|Join))" : "Join";
    String action =
        load.draw(
            epoch == 0
                ? "(" + join + "!Step|Leave)"
                : "(Step|Step|Step|(Step|Leave)!" + join + ")");
    if (epoch > 0
        && instance.equals("'" + name + "'")
        && !kind.equals("share")
        && Boolean.parseBoolean(load.draw("(false!true)"))) {
      load.set("member", "~twin" + name + twins++)
          .ask("$" + kind + "Join"); // a second process with the same instance id
      return;
    }
    JsonNode answer = load.ask("$" + kind + action);
    if (answer.has("memberEpoch")
        || answer.path("errorCode").asText().equals("UNKNOWN_MEMBER_ID")) {
      isMember = answer.path("memberEpoch").asInt() > 0;
    }
    if (answer.has("memberEpoch") || answer.has("errorCode")) {
      epoch = Math.max(0, answer.path("memberEpoch").asInt());
    }
    if (answer.path("memberEpoch").asInt() < 0) {
      load.onMemberLeft();
    }
    if (epoch == 0) {
      owned = "[]";
      starts += answer.has("memberEpoch") ? Integer.parseInt(load.draw("(0|1)")) : 0;
    } else if (answer.has("activeTasks")) {
      owned = answer.get("activeTasks").toString();
    } else if (answer.has("assignment")) {
      JsonNode partitions = answer.at("/assignment/topicPartitions");
      owned = partitions.isMissingNode() ? "[]" : partitions.toString();
    }
  }
}
