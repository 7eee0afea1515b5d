package io.barnabas.coordinator.transaction;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.group.script.Event;
import io.barnabas.coordinator.group.script.Stage;
import io.barnabas.coordinator.group.script.Transcript;
import io.barnabas.coordinator.group.script.Vocabulary;
import io.barnabas.coordinator.runtime.Decision;
import io.barnabas.protocol.message.ListTransactionsRequest;
import io.barnabas.protocol.message.ListTransactionsResponse;
import io.barnabas.record.TransactionMarker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What scripts can say of transactions. A producer is its id and its epoch, as in {@code 100:3}.
 *
 * <ul>
 *   <li>{@code init payments timeout=60000 known=100:3}, {@code wear payments to=32765}: until that
 *       epoch
 *   <li>{@code add payments 100:3 orders-0 bills-1}, {@code write ...} for the broker's own way,
 *       {@code verify ...}
 *   <li>{@code commit payments 100:3 v2}, {@code abort payments 100:3 v1}
 *   <li>{@code markers fail}, {@code markers hang}, {@code markers succeed}, {@code ids from=200},
 *       {@code ids none}
 *   <li>{@code describe payments}, {@code list Ongoing}
 * </ul>
 */
final class TransactionVocabulary implements Vocabulary {
  private static final int COORDINATOR_EPOCH = 7;

  private final Stage<TransactionCoordinator> stage;
  private final Transcript transcript;
  private String markers = "succeed";
  private boolean wearing;
  private long nextProducerId = 100;
  private CompletableFuture<Void> idsGiven = CompletableFuture.completedFuture(null);

  TransactionVocabulary(Transcript transcript) {
    this.transcript = transcript;
    TransactionConfig config = new TransactionConfig(900_000, 10_000, 604_800_000, 3_600_000);
    this.stage =
        new Stage<>(
            context ->
                new TransactionCoordinator(
                    context, config, COORDINATOR_EPOCH, this::write, this::nextId),
            record -> {
              if (!wearing) {
                transcript.record(record);
              }
            });
  }

  Stage<TransactionCoordinator> stage() {
    return stage;
  }

  private CompletionStage<Void> write(Participant participant, TransactionMarker marker) {
    transcript.print(
        "%s marker of %d:%d for %s%s"
            .formatted(
                marker.committed() ? "commit" : "abort",
                marker.producerId(),
                marker.producerEpoch(),
                participant,
                markers.equals("succeed") ? "" : ", which will " + markers));
    return switch (markers) {
      case "succeed" -> CompletableFuture.completedStage(null);
      case "fail" ->
          CompletableFuture.failedStage(
              new UncheckedIOException(new IOException("the disk is gone")));
      default -> new CompletableFuture<>();
    };
  }

  private CompletionStage<Long> nextId() {
    return idsGiven.thenApply(_ -> nextProducerId++);
  }

  @Override
  public Map<String, Consumer<Event>> verbs() {
    return Map.ofEntries(
        Map.entry("init", this::init),
        Map.entry("add", event -> participate(event, it -> add(it, event))),
        Map.entry("write", event -> participate(event, it -> write(it, event))),
        Map.entry("verify", event -> participate(event, it -> verify(it, event))),
        Map.entry("commit", event -> end(event, true)),
        Map.entry("abort", event -> end(event, false)),
        Map.entry("markers", event -> markers = event.word(0)),
        Map.entry("ids", this::ids),
        Map.entry("wear", this::wear),
        Map.entry("describe", this::describe),
        Map.entry("list", this::list));
  }

  private void ids(Event event) {
    if (event.says("none")) {
      idsGiven = new CompletableFuture<>();
    } else {
      nextProducerId = event.number("from", (int) nextProducerId);
      idsGiven.complete(null);
    }
  }

  private void wear(Event event) {
    InitializationRequest request = new InitializationRequest(event.word(0), 60_000, null);
    wearing = true;
    int epoch = -1;
    while (epoch < event.number("to", 0)) {
      epoch =
          stage.runtime().ask(it -> it.initialize(request)).toCompletableFuture().join().epoch();
    }
    wearing = false;
  }

  private void init(Event event) {
    String known = event.get("known");
    InitializationRequest request =
        new InitializationRequest(
            event.word(0), event.number("timeout", 60_000), known == null ? null : identity(known));
    ask(event, it -> it.initialize(request), TransactionVocabulary::text);
  }

  private void end(Event event, boolean commit) {
    EndRequest request =
        new EndRequest(event.word(0), identity(event.word(1)), commit, !event.says("v1"));
    ask(event, it -> it.end(request), TransactionVocabulary::text);
  }

  private void participate(
      Event event, Function<TransactionCoordinator, Decision<Set<Participant>>> question) {
    ask(event, question, found -> new TreeSet<>(found).toString());
  }

  private static Decision<Set<Participant>> add(TransactionCoordinator it, Event event) {
    return it.addForClient(event.word(0), identity(event.word(1)), participants(event));
  }

  private static Decision<Set<Participant>> write(TransactionCoordinator it, Event event) {
    return it.add(event.word(0), identity(event.word(1)), participants(event));
  }

  private static Decision<Set<Participant>> verify(TransactionCoordinator it, Event event) {
    return it.verify(event.word(0), identity(event.word(1)), participants(event));
  }

  private void describe(Event event) {
    ask(event, it -> it.reports().describe(event.word(0)), Transcript::text);
  }

  private void list(Event event) {
    ListTransactionsRequest request =
        new ListTransactionsRequest()
            .stateFilters(event.words())
            .durationFilter(event.number("longer-than", -1))
            .transactionalIdPattern(event.get("named"));
    ask(
        event,
        it -> it.reports().list(request),
        found -> Transcript.text(new ListTransactionsResponse().transactionStates(found)));
  }

  private <T> void ask(
      Event event,
      Function<TransactionCoordinator, Decision<T>> question,
      Function<T, String> text) {
    transcript.answerText(event.verb(), stage.runtime().ask(question).thenApply(text));
  }

  private static Set<Participant> participants(Event event) {
    Set<Participant> participants = new TreeSet<>();
    for (String name : event.words().subList(2, event.words().size())) {
      int dash = name.lastIndexOf('-');
      participants.add(
          new Participant(name.substring(0, dash), Integer.parseInt(name.substring(dash + 1))));
    }
    return participants;
  }

  private static ProducerIdentity identity(String text) {
    String[] parts = text.split(":", 2);
    return new ProducerIdentity(Long.parseLong(parts[0]), Short.parseShort(parts[1]));
  }

  private static String text(ProducerIdentity identity) {
    return identity.id() + ":" + identity.epoch();
  }
}
