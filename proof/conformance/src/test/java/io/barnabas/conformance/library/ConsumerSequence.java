package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.catchThrowable;

import io.barnabas.test.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** A seeded random sequence of consumer calls, on a topic that does not change. */
final class ConsumerSequence implements ConsumerRebalanceListener {
  static final String TOPIC = "filled";
  static final int END = 6;
  static final List<TopicPartition> ALL =
      List.of(new TopicPartition(TOPIC, 0), new TopicPartition(TOPIC, 1));
  private static final Duration LONG = Duration.ofSeconds(60);
  private static final Duration SHORT = Duration.ofMillis(10);

  private final Transcript transcript = new Transcript();
  private final TestCluster cluster;
  private final Side side;
  private final Random random;
  private final Consumer<String, String> consumer;
  private boolean isSubscribed;
  private int assignments;

  ConsumerSequence(TestCluster cluster, Side side, int seed) {
    this.cluster = cluster;
    this.side = side;
    random = new Random(seed * 7919L);
    consumer =
        side.consumer(
            cluster,
            "group.id=consuming-" + side + seed,
            "max.poll.records=4",
            "auto.offset.reset=" + (seed % 3 == 0 ? "latest" : "earliest"));
  }

  List<String> play() {
    try (consumer) {
      for (int i = 0; i < 80; i++) {
        step();
      }
      transcript.run("close", () -> consumer.close(CloseOptions.timeout(LONG)));
      for (int i = 0; i < 5; i++) {
        inspect(ALL.getFirst());
      }
    }
    return transcript.lines;
  }

  private void step() {
    TopicPartition one = ALL.get(random.nextInt(2));
    switch (random.nextInt(9)) {
      case 0 -> choosePartitions(one);
      case 1, 2 -> move(one, random.nextInt(END + 2) - 1);
      case 3 ->
          commit(
              one,
              new OffsetAndMetadata(
                  random.nextInt(END), "m".repeat(random.nextInt(5) == 0 ? 5_000 : 1)));
      case 4, 5 -> transcript.ask("poll", this::drain);
      case 6 -> lookUp(one);
      default -> inspect(one);
    }
  }

  private void choosePartitions(TopicPartition one) {
    switch (random.nextInt(8)) {
      case 0 -> unsubscribe();
      case 1 -> subscribe(() -> consumer.subscribe(List.of(TOPIC), this));
      case 2 ->
          subscribe(
              () -> consumer.subscribe(Pattern.compile("FILL.*", Pattern.CASE_INSENSITIVE), this));
      case 3 -> {
        if (isSubscribed) {
          consumer.pause(ALL);
          rebalance(consumer::enforceRebalance);
        } else {
          transcript.run(
              "restart",
              () -> {
                cluster.stopNode(1);
                cluster.startNode(1);
              });
        }
      }
      default ->
          transcript.run(
              "assign " + one, () -> consumer.assign(random.nextBoolean() ? ALL : List.of(one)));
    }
  }

  private void unsubscribe() {
    transcript.run("unsubscribe", consumer::unsubscribe);
    isSubscribed = false;
  }

  private void subscribe(Runnable call) {
    unsubscribe();
    isSubscribed = true;
    rebalance(call);
  }

  private void rebalance(Runnable cause) {
    int before = assignments;
    cause.run();
    while (assignments == before) {
      consumer.poll(SHORT);
    }
    transcript.ask("positions", this::positions);
    consumer.resume(ALL);
  }

  /** Pauses, so that no records come with the poll that rebalances. */
  @Override
  public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
    if (!partitions.isEmpty()) {
      assignments++;
      consumer.pause(partitions);
      transcript.ask("assigned", () -> Set.copyOf(partitions));
    }
  }

  @Override
  public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
    transcript.ask("revoked", () -> Set.copyOf(partitions));
  }

  private void move(TopicPartition one, int offset) {
    switch (random.nextInt(7)) {
      case 0 -> transcript.run("seek " + one + "@" + offset, () -> consumer.seek(one, offset));
      case 1 ->
          transcript.run(
              "seek " + one + "@" + offset,
              () -> consumer.seek(one, new OffsetAndMetadata(offset)));
      case 2 -> transcript.run("seekToEnd " + one, () -> consumer.seekToEnd(List.of(one)));
      case 3, 4 -> transcript.run("seekToBeginning", () -> consumer.seekToBeginning(List.of()));
      case 5 -> transcript.run("pause " + one, () -> consumer.pause(List.of(one)));
      default -> transcript.run("resume " + one, () -> consumer.resume(List.of(one)));
    }
  }

  private void commit(TopicPartition one, OffsetAndMetadata offset) {
    switch (random.nextInt(5)) {
      case 0, 1 -> transcript.run("commitSync", consumer::commitSync);
      case 2 ->
          transcript.run("commitSync " + one, () -> consumer.commitSync(Map.of(one, offset), LONG));
      case 3 ->
          transcript.run(
              "commitSync forbidden",
              () -> consumer.commitSync(Map.of(new TopicPartition("forbidden", 0), offset)));
      default ->
          transcript.ask(
              "commitAsync " + one,
              () -> {
                consumer.committed(Set.of(one)); // finds the coordinator again after a restart
                CompletableFuture<String> heard = new CompletableFuture<>();
                consumer.commitAsync(
                    Map.of(one, offset),
                    (_, why) -> heard.complete(why == null ? "ok" : why.getClass().getName()));
                consumer.commitSync(Map.of());
                // Kafka's heartbeat thread may count the commit as done before it queues the
                // callback.
                long deadlineNs = System.nanoTime() + LONG.toNanos();
                while (side == Side.OFFICIAL && !heard.isDone() && System.nanoTime() < deadlineNs) {
                  consumer.commitSync(Map.of());
                }
                return heard.getNow("no callback");
              });
    }
    transcript.ask(
        "committed",
        () -> {
          var all = consumer.committed(Set.copyOf(ALL), LONG);
          return ALL.stream()
              .map(all::get)
              .map(found -> found == null ? null : found.offset() + found.metadata())
              .toList();
        });
  }

  /** Reads all records, because their split across polls is unspecified. */
  private Object drain() {
    Map<Integer, List<String>> read = new TreeMap<>();
    positions();
    do {
      for (var one : consumer.poll(SHORT)) {
        read.computeIfAbsent(one.partition(), _ -> new ArrayList<>())
            .add(one.offset() + ":" + Integer.toHexString(one.toString().hashCode()));
      }
    } while (consumer.assignment().stream()
        .anyMatch(one -> !consumer.paused().contains(one) && consumer.position(one) < END));
    return read;
  }

  private Map<TopicPartition, Long> positions() {
    return consumer.assignment().stream()
        .collect(Collectors.toMap(one -> one, one -> consumer.position(one, LONG)));
  }

  private void lookUp(TopicPartition one) {
    if (random.nextInt(4) > 0) {
      lookUp(consumer, one);
      return;
    }
    // Use a separate consumer: depending on timing, Kafka's consumer may rethrow the authorization
    // error from any later call.
    var other = side.consumer(cluster);
    lookUp(other, new TopicPartition("forbidden", 0));
    var _ = catchThrowable(other::close);
  }

  private void lookUp(Consumer<String, String> consumer, TopicPartition one) {
    switch (random.nextInt(5)) {
      case 0 ->
          transcript.ask("beginningOffsets " + one, () -> consumer.beginningOffsets(List.of(one)));
      case 1 -> transcript.ask("endOffsets " + one, () -> consumer.endOffsets(List.of(one)));
      case 2 ->
          transcript.ask(
              "offsetsForTimes " + one,
              () ->
                  consumer.offsetsForTimes(
                      Map.of(one, DifferentialTest.START_MS + random.nextInt(END + 2))));
      case 3 ->
          transcript.ask(
              "partitionsFor " + one, () -> Set.copyOf(consumer.partitionsFor(one.topic())));
      default ->
          transcript.ask(
              "listTopics",
              () ->
                  consumer.listTopics().keySet().stream()
                      .filter(name -> name.startsWith("f"))
                      .toList());
    }
  }

  private void inspect(TopicPartition one) {
    switch (random.nextInt(6)) {
      case 0 -> transcript.ask("assignment", consumer::assignment);
      case 1 -> transcript.ask("subscription", consumer::subscription);
      case 2 -> transcript.ask("paused", consumer::paused);
      case 3 ->
          transcript.ask(
              "is a member", () -> consumer.groupMetadata().generationId() > 0 && isSubscribed);
      case 4 -> transcript.ask("instance", () -> consumer.clientInstanceId(Duration.ZERO));
      default ->
          transcript.ask(
              "position " + one,
              () -> {
                positions();
                return consumer.position(one);
              });
    }
  }
}
