package io.barnabas.conformance.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.client.Written;
import io.barnabas.conformance.group.Eventually;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Has official clients write and read a new topic without a break, while one changes its settings.
 * No error may reach any of them, and their {@link History} must have no anomaly.
 */
public final class Load implements AutoCloseable {
  static final String TOPIC = "load";
  private static final int[] PARTITIONS = {0, 1, 2};
  private static final int RECORDS_PER_ROUND = 60;
  private static final long PAUSE_MS = 50;
  private static final String FOR_LONG_MS = "120000";

  private final Broker broker;
  private final List<Release> releases;
  private final List<String> settings;
  private final History history = new History();
  private final List<Thread> threads = new ArrayList<>();
  private final AtomicLong longestWriteMs = new AtomicLong();
  private final AtomicLong longestChangeMs = new AtomicLong();
  private final Map<Thread, Long> lastRoundBegunNs = new ConcurrentHashMap<>();
  private volatile boolean isOver;

  private Load(Broker broker, List<Release> releases, List<String> settings) {
    this.broker = broker;
    this.releases = releases;
    this.settings = settings;
  }

  /**
   * Begins with an idempotent producer and a consumer of each release.
   *
   * @param settings of these clients: name, value, name...
   */
  public static Load on(Broker broker, List<Release> releases, String... settings) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, admin::brokerAddresses);
      admin.createTopic(TOPIC, PARTITIONS.length, 3, Map.of("min.insync.replicas", "2"));
    }
    Load load = new Load(broker, releases, List.of(settings));
    for (Release release : releases) {
      load.begin("producer " + release, () -> load.write(release));
      load.begin("consumer " + release, () -> load.read(release));
    }
    load.begin("admin", load::change);
    return load;
  }

  private void begin(String client, Runnable work) {
    threads.add(
        Thread.ofPlatform()
            .name(client)
            .daemon()
            .uncaughtExceptionHandler((_, error) -> history.onError(client, error))
            .start(work));
  }

  private String[] settings(String... more) {
    return Stream.concat(Stream.of(more), settings.stream()).toArray(String[]::new);
  }

  private void repeat(AtomicLong longestMs, IntConsumer work) {
    for (int round = 0; !isOver; round++) {
      long startNs = System.nanoTime();
      work.accept(round);
      longestMs.accumulateAndGet(
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs), Math::max);
      lastRoundBegunNs.put(Thread.currentThread(), startNs);
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
  }

  private void write(Release release) {
    try (OfficialProducer producer =
        new Clients(broker, release)
            .producer(
                settings(
                    "enable.idempotence",
                    "true",
                    "retries",
                    "1000000",
                    "delivery.timeout.ms",
                    FOR_LONG_MS,
                    "max.block.ms",
                    FOR_LONG_MS))) {
      // One record for each partition first: a log takes any sequence number of a new producer.
      repeat(
          longestWriteMs,
          round ->
              send(
                  producer,
                  release + " " + round + " ",
                  round == 0 ? PARTITIONS.length : RECORDS_PER_ROUND));
    }
  }

  private void send(OfficialProducer producer, String prefix, int count) {
    List<Written> written =
        producer.send(
            IntStream.range(0, count)
                .mapToObj(i -> Outgoing.of(TOPIC, i % PARTITIONS.length, null, prefix + i))
                .toList());
    for (int i = 0; i < count; i++) {
      history.onAcknowledged(
          new History.Place(written.get(i).partition(), written.get(i).offset()), prefix + i);
    }
  }

  private OfficialConsumer consumer(Release release) {
    OfficialConsumer consumer =
        new Clients(broker, release)
            .consumer(settings("auto.offset.reset", "none", "max.poll.records", "10000"));
    consumer.assign(TOPIC, PARTITIONS);
    IntStream.of(PARTITIONS).forEach(partition -> consumer.seek(TOPIC, partition, 0));
    return consumer;
  }

  private void read(Release release) {
    try (OfficialConsumer consumer = consumer(release)) {
      repeat(new AtomicLong(), _ -> poll(release.version(), consumer));
    }
  }

  private List<String> poll(String reader, OfficialConsumer consumer) {
    List<String> values = new ArrayList<>();
    for (Incoming record : consumer.poll(PAUSE_MS)) {
      values.add(String.valueOf(record.value()));
      history.onPolled(
          reader, new History.Place(record.partition(), record.offset()), values.getLast());
    }
    return values;
  }

  private void change() {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      repeat(
          longestChangeMs,
          round ->
              admin.changeTopicConfig(
                  TOPIC, "retention.ms", Long.toString(TimeUnit.DAYS.toMillis(1) + round)));
    }
  }

  /** Waits until every client has got on, and every consumer has what was acknowledged. */
  public void awaitProgress() {
    awaitRoundOf(threads);
    Map<Integer, Long> promised = history.acknowledgedEnds();
    try (OfficialConsumer fresh = consumer(Release.V4_4)) {
      history.onEnds(promised, fresh.endOffsets(TOPIC, PARTITIONS));
    }
    for (Release release : releases) {
      await(() -> history.hasRead(release.version(), promised), "consumer " + release);
    }
  }

  /** Waits until every producer has written to every partition. */
  void awaitWrites() {
    awaitRoundOf(
        threads.stream().filter(client -> client.getName().startsWith("producer")).toList());
  }

  private void awaitRoundOf(List<Thread> clients) {
    long sinceNs = System.nanoTime();
    for (Thread client : clients) {
      await(() -> lastRoundBegunNs.getOrDefault(client, sinceNs) > sinceNs, client.getName());
    }
  }

  private void await(BooleanSupplier condition, String client) {
    Eventually.holds(
        () -> condition.getAsBoolean() || !history.anomalies().isEmpty(),
        () -> client + " does not get on");
    assertThat(history.anomalies()).isEmpty();
  }

  /** How long clients have waited at most since the last call. */
  String longestWaits() {
    return "a write waited %d ms, a change %d ms"
        .formatted(longestWriteMs.getAndSet(0), longestChangeMs.getAndSet(0));
  }

  /**
   * Ends the clients, reads the whole topic anew and checks it. Returns how many records it has.
   */
  public int check() {
    awaitProgress();
    close();
    threads.forEach(client -> await(() -> !client.isAlive(), client.getName()));
    Set<String> found = new HashSet<>();
    try (OfficialConsumer last = consumer(Release.V4_4)) {
      Map<Integer, Long> ends = last.endOffsets(TOPIC, PARTITIONS);
      await(
          () -> {
            found.addAll(poll("last", last));
            return history.hasRead("last", ends);
          },
          "the last consumer");
    }
    history.onFinalRead(found);
    assertThat(history.anomalies()).isEmpty();
    return found.size();
  }

  @Override
  public void close() {
    isOver = true;
  }
}
