package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A consumer with an incremental fetch session. */
final class FetchClient implements Workload.Client {
  private final Workload load;
  private final String versionAndRoute;
  private final String isolation;
  private String session = "0";
  private int epoch;

  FetchClient(Workload load, String name) {
    this.load = load;
    versionAndRoute = load.draw("(7|8|9|10|11|12|13|14|15|16|17|18)$via on " + name);
    isolation = load.draw("(0|1)");
  }

  @Override
  public void step() throws IOException {
    int sent = Integer.parseInt(load.draw("(" + Workload.near(epoch) + "!0|-1)"));
    load.set("route", versionAndRoute)
        .set("isolation", isolation)
        .set("session", session)
        .set("epoch", sent);
    JsonNode answer = load.ask(sent > 0 ? "$incrementalFetch" : "$fullFetch");
    if (!answer.has("errorCode")) {
      session = answer.path("sessionId").asText("0");
    }
    epoch = answer.has("sessionId") ? sent + 1 : 0;
  }
}
