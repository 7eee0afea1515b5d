package io.barnabas.conformance.answers;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** An idempotent producer, or one of several that may share a transactional id. */
final class ProducerClient implements Workload.Client {
  private final Workload load;
  private final String transactionalId;

  /** Whether the broker adds partitions to its transactions (KIP-890). */
  private final boolean isNew;

  private final Map<String, Integer> sequences = new HashMap<>();
  private final Set<String> written = new HashSet<>();
  private String id = "-1";
  private int epoch = -1;
  private boolean isFenced = true;
  private boolean hasWritten;
  private String lastRequest = "$initProducer";

  ProducerClient(Workload load, String name) {
    this.load = load;
    transactionalId = name.equals("idempotent") ? "null" : "'~" + name.charAt(0) + "'";
    isNew = Boolean.parseBoolean(load.draw("$flag"));
  }

  @Override
  public void step() throws IOException {
    boolean isTransactional = !transactionalId.equals("null");
    load.set("transactionalId", transactionalId)
        .set("transactional", isTransactional)
        .set("producerId", id)
        .set("knownEpoch", "(%d|%d|%d)".formatted(epoch, epoch, Math.max(0, epoch - 1)))
        .set("producerEpoch", Workload.near(epoch));
    String actions =
        isTransactional
            ? "(write|write|write|offsets|end|end!init|retry|retry)"
            : "(write|write|write|retry!init)";
    switch (isFenced ? "init" : load.draw(actions)) {
      case "init" -> ask(isFenced ? "$initProducer" : "($initProducer|$bumpEpoch)");
      case "retry" -> ask(lastRequest);
      case "end" -> {
        load.set("commit", hasWritten || !isNew ? "$flag" : "false")
            .set("version", isNew ? "5" : "0,1,2,3,4");
        ask("$endTransaction");
        written.clear();
      }
      case "offsets" -> {
        enroll("$addOffsets");
        load.set("version", isNew ? "5,6" : "0,1,2,3,4");
        hasWritten |= Workload.isSuccess(ask("$commitInTransaction"));
        load.ask("$pendingOffsets");
      }
      default -> write(isTransactional);
    }
  }

  private void write(boolean isTransactional) throws IOException {
    load.set("T", load.draw("$topic")).set("P", load.draw("$partition"));
    String partition = load.draw("$T $P");
    int count = Integer.parseInt(load.draw("(1|1|3)"));
    if (isTransactional) {
      enroll("$addPartition");
    }
    // A real client never retries a batch of a completed transaction.
    int sequence =
        isTransactional && !written.contains(partition)
            ? first(partition)
            : Integer.parseInt(load.draw(Workload.near(sequences.getOrDefault(partition, 0))));
    // Only a non-transactional producer bumps its own epoch.
    int raised = isTransactional ? epoch : epoch + 1;
    load.set("producerEpoch", isNew ? Workload.near(epoch) : "(%d!%d)".formatted(epoch, raised));
    load.set("version", isNew ? load.draw("$newProduce") : "3,4,5,6,7,8,9,10,11")
        .set("count", count)
        .set("sequence", sequence);
    if (Workload.isSuccess(ask("$produceInSequence"))) {
      sequences.merge(partition, sequence + count, Math::max);
      written.add(partition);
      hasWritten = true;
    }
  }

  private int first(String partition) {
    return sequences.getOrDefault(partition, 0) + Integer.parseInt(load.draw("(0!1)"));
  }

  private void enroll(String request) throws IOException {
    if (!isNew && Boolean.parseBoolean(load.draw("(true!false)"))) {
      ask(request);
    }
  }

  private JsonNode ask(String pattern) throws IOException {
    lastRequest = load.draw(pattern);
    JsonNode answer = load.ask(lastRequest);
    if (Workload.isSuccess(answer) && answer.has("producerId")) {
      id = answer.get("producerId").asText();
      epoch = answer.path("producerEpoch").asInt();
      sequences.clear();
      written.clear();
      isFenced = false;
      hasWritten = false;
    } else if (answer.findValuesAsText("errorCode").stream()
        .anyMatch(it -> it.contains("PRODUCER"))) {
      isFenced |= Boolean.parseBoolean(load.draw("$flag"));
    }
    return answer;
  }
}
