package io.barnabas.quorum;

import io.barnabas.environment.Stages;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Keeps the stages that wait for the Raft library. Confined to the home shard. */
final class OwedAnswers {
  private final Map<Long, CompletableFuture<?>> unanswered = new TreeMap<>();
  private final ArrayDeque<Appended> appended = new ArrayDeque<>();
  private long questions;

  private record Appended(long lastOffset, CompletableFuture<Long> stage) {}

  <T> CompletableFuture<T> add() {
    CompletableFuture<T> stage = new CompletableFuture<>();
    long number = questions++;
    unanswered.put(number, stage);
    Stages.whenDone(stage, (_, _) -> unanswered.remove(number));
    return stage;
  }

  /** The stage of an append now waits for its commit. */
  void onAppended(long lastOffset, CompletableFuture<Long> stage) {
    appended.add(new Appended(lastOffset, stage));
  }

  void onCommitted(long lastOffset) {
    while (!appended.isEmpty() && appended.peek().lastOffset() <= lastOffset) {
      Appended done = appended.remove();
      done.stage().complete(done.lastOffset());
    }
  }

  /** Whoever waits for a commit can't know whether another leader completes it. */
  void failAppends(Throwable cause) {
    List<Appended> waiting = List.copyOf(appended);
    appended.clear();
    waiting.forEach(it -> it.stage().completeExceptionally(cause));
  }

  void failAll(Throwable cause) {
    appended.clear();
    List.copyOf(unanswered.values()).forEach(stage -> stage.completeExceptionally(cause));
  }
}
