package io.barnabas.client.group;

import io.barnabas.client.ClientException;
import io.barnabas.client.TopicPartition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/** A reader that notes what it is told to do, and may take its time to let go. */
final class RecordingReader implements GroupReader {
  private final Set<TopicPartition> owned = new TreeSet<>();
  private final List<String> events = new ArrayList<>();
  private final List<CompletableFuture<Void>> busy = new ArrayList<>();
  private final LongSupplier lastPollNs;
  private final Queue<RuntimeException> planted = new ArrayDeque<>();
  private boolean isBusy;

  RecordingReader(LongSupplier lastPollNs) {
    this.lastPollNs = lastPollNs;
  }

  @Override
  public Set<TopicPartition> owned() {
    return new TreeSet<>(owned);
  }

  @Override
  public long lastPollNs() {
    if (!planted.isEmpty()) {
      throw planted.remove();
    }
    return lastPollNs.getAsLong();
  }

  /** Has the next heartbeat throw, and returns the exception. */
  RuntimeException plantDefect() {
    RuntimeException defect = new IllegalStateException("planted");
    planted.add(defect);
    return defect;
  }

  @Override
  public void take(Set<TopicPartition> partitions) {
    note("take", partitions);
    owned.addAll(partitions);
  }

  @Override
  public CompletionStage<Void> giveUp(Set<TopicPartition> partitions) {
    return stop("give up", partitions);
  }

  @Override
  public CompletionStage<Void> lose(Set<TopicPartition> partitions) {
    return stop("lose", partitions);
  }

  private CompletionStage<Void> stop(String what, Set<TopicPartition> partitions) {
    note(what, partitions);
    owned.removeAll(partitions);
    CompletableFuture<Void> done = new CompletableFuture<>();
    if (isBusy && !partitions.isEmpty()) {
      busy.add(done);
    } else {
      done.complete(null);
    }
    return done;
  }

  @Override
  public void refused(ClientException reason) {
    events.add("refused: " + reason.getMessage());
  }

  private void note(String what, Set<TopicPartition> partitions) {
    if (!partitions.isEmpty()) {
      events.add(what + " " + new TreeSet<>(partitions));
    }
  }

  /** From now on a message is being dealt with, which takes long. */
  void beginLongWork() {
    isBusy = true;
  }

  /** To be called on the shard. */
  void endLongWork() {
    isBusy = false;
    busy.forEach(done -> done.complete(null));
    busy.clear();
  }

  /** What has happened since the last time, in order. */
  List<String> takeEvents() {
    List<String> taken = List.copyOf(events);
    events.clear();
    return taken;
  }
}
