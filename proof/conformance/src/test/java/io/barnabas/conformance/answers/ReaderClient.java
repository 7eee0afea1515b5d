package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;

/** A consumer that reads a topic's first partition to its end, and then seeks into the middle. */
record ReaderClient(Workload load, String topic) implements Workload.Client {
  private static final int SEEKS = 4;

  @Override
  public void step() throws IOException {
    load.set("name", topic).set("isolation", load.draw("(0|1)"));
    long start = load.ask("$logStart").findPath("offset").asLong();
    long end = start;
    for (JsonNode batches = fetch(end); !batches.isEmpty(); batches = fetch(end)) {
      end = RecordsText.lastOffset(batches.get(batches.size() - 1)) + 1;
    }
    for (int seek = 1; seek <= SEEKS; seek++) {
      fetch(start + (end - start) * seek / (SEEKS + 1));
    }
  }

  private JsonNode fetch(long offset) throws IOException {
    return load.set("position", offset).ask("$read").findPath("batches");
  }
}
