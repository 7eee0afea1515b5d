package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;

/** A share consumer's session on one partition. It acknowledges what it has acquired. */
final class ShareClient implements Workload.Client {
  private final Workload load;
  private final String name;
  private final String versionAndRoute;
  private final ArrayDeque<JsonNode> acquired = new ArrayDeque<>();
  private int epoch;

  ShareClient(Workload load, String name) {
    this.load = load;
    this.name = name;
    versionAndRoute = load.draw("(1|2|2)$via on " + name);
  }

  @Override
  public void step() throws IOException {
    int sent = Integer.parseInt(load.draw("(" + Workload.near(epoch) + "!-1)"));
    String batches = sent == 0 ? "" : load.draw(acknowledgements());
    // Send releases only in ShareAcknowledge: in Kafka, a ShareFetch races with the releases that
    // it carries.
    String either =
        batches.matches(".*\\[.*2.*")
            ? "$shareAcknowledge"
            : "($shareFetch|$shareAcknowledge!$shareRenew)";
    load.set("route", versionAndRoute)
        .set("member", new Uuid(8, name.hashCode()))
        .set("epoch", sent)
        .set("acknowledgements", batches);
    JsonNode answer = load.ask(batches.isEmpty() ? "($shareFetch!$shareAcknowledge)" : either);
    epoch = answer.has("errorCode") ? 0 : sent + 1;
    answer.findPath("acquiredRecords").forEach(acquired::add);
  }

  private String acknowledgements() {
    JsonNode range = acquired.poll();
    if (range == null) {
      return load.draw(
          "(!{(firstOffset: 0, lastOffset: 1|firstOffset: 400, lastOffset: 500), acknowledgeTypes: [1]})");
    }
    int first = range.path("firstOffset").asInt();
    int last = Integer.parseInt(load.draw(Workload.near(range.path("lastOffset").asInt())));
    String each =
        String.join(", ", Collections.nCopies(Math.max(1, last - first + 1), "$acknowledgeType"));
    return "{firstOffset: %d, lastOffset: %d, acknowledgeTypes: [($acknowledgeType|%s)]}"
        .formatted(first, last, each);
  }
}
