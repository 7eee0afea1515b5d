package io.barnabas.benchmarks.endurance;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.OffsetSpec;

/** Everything that clients and operators do during a run. Each topic covers a feature or client. */
final class Workload implements AutoCloseable {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration SELDOM = Duration.ofSeconds(15);
  private static final String SCHEDULE = "schedule";

  private final Deployment cluster;
  private final Workers writers = new Workers();
  private final Workers readers = new Workers();
  private final List<Ledger> ledgers = new ArrayList<>();
  private final JavaProducers producers;
  private final JavaConsumers consumers;

  Workload(Deployment cluster) {
    this.cluster = cluster;
    this.producers = new JavaProducers(cluster, writers);
    this.consumers = new JavaConsumers(cluster, readers);
  }

  void start(OutsideClients outside, Duration betweenRestarts) throws Exception {
    startMirrorAndSchedule();
    startGroups();
    startStorage();
    startOtherClients(outside);
    startHttp();
    Churn churn =
        new Churn(
            cluster,
            Stream.concat(
                    ledgers.stream().map(Ledger::topic), Stream.of(SCHEDULE, CompactedTable.TOPIC))
                .toList());
    writers.repeat("topic churn", Duration.ofSeconds(10), churn::replaceTopicAndGroup);
    writers.repeat("connection churn", Duration.ofSeconds(5), churn::dropConnections);
    writers.repeat("reassignment", SELDOM, churn::reassign);
    writers.repeat("restart", betweenRestarts, churn::restart);
  }

  private Ledger topic(String name, Map<String, String> configs) throws Exception {
    cluster.createTopic(name, configs);
    return new Ledger(name, 0);
  }

  /** Waits for the first record, because all clients at once would swamp cold, starved JVMs. */
  private void flow(Ledger ledger, Duration period, Workers.Round write, Workers.Round read)
      throws InterruptedException {
    ledgers.add(ledger);
    writers.repeat(ledger.topic() + " producer", Workers.STEP, write);
    readers.repeat(ledger.topic() + " consumer", period, read);
    while (!ledger.isFlowing()) {
      check();
      Thread.sleep(SECOND);
    }
  }

  private void startMirrorAndSchedule() throws Exception {
    Ledger mirrored = new Ledger("mirrored", 0);
    cluster.createMirrorTopic(mirrored.topic());
    var source =
        Map.of(
            "bootstrap.servers",
            cluster.mirrorSource().address(),
            "security.protocol",
            "PLAINTEXT");
    flow(
        mirrored,
        SECOND,
        () -> producers.plain(mirrored, source),
        () -> consumers.inGroup(mirrored, "consumer"));

    Ledger due = new Ledger("due", 10_000);
    cluster.createTopic(due.topic(), Map.of());
    cluster.createTopic(
        SCHEDULE, Map.of("schedule.target", due.topic(), "schedule.partitioner", "custom"));
    flow(
        due,
        SECOND,
        () -> producers.scheduled(SCHEDULE, due),
        () -> consumers.inGroup(due, "classic"));
  }

  private void startGroups() throws Exception {
    Ledger classic = topic("classic", Map.of());
    flow(
        classic,
        SECOND,
        () -> producers.plain(classic, Map.of("compression.type", "zstd")),
        () -> consumers.inGroup(classic, "classic"));

    Ledger transactions = topic("transactions", Map.of());
    flow(
        transactions,
        SECOND,
        () -> producers.transactional(transactions),
        () -> consumers.inGroup(transactions, "consumer"));

    Ledger shared = topic("shared", Map.of());
    ShareReader reader = new ShareReader(cluster, shared);
    flow(
        shared,
        SECOND,
        () -> producers.plain(shared, Map.of("compression.type", "lz4")),
        () -> reader.session(readers));
  }

  private void startStorage() throws Exception {
    Ledger tiered =
        topic(
            "tiered",
            Map.of(
                "remote.storage.enable",
                "true",
                "local.retention.ms",
                "5000",
                "retention.ms",
                "300000"));
    long[] next = new long[Ledger.PARTITIONS];
    // Until the end of the run, a record is read only once it has left the leader's disk.
    flow(
        tiered,
        SELDOM,
        () -> producers.plain(tiered, Map.of()),
        () ->
            consumers.upTo(
                writers.isStopped() ? OffsetSpec.latest() : OffsetSpec.earliestLocal(),
                tiered,
                next));

    cluster.createTopic(CompactedTable.TOPIC, Map.of("cleanup.policy", "compact"));
    writers.repeat(
        "compaction", SELDOM, new CompactedTable(producers, consumers)::updateAndCompare);
  }

  private void startOtherClients(OutsideClients outside) throws Exception {
    Ledger library = topic("library", Map.of());
    LibraryClients own = new LibraryClients(cluster);
    flow(library, SECOND, () -> own.produce(writers, library), () -> own.consume(readers, library));

    Ledger kcat = topic("kcat", Map.of());
    flow(kcat, SECOND, () -> outside.produceWithKcat(kcat), outside.kcatConsumer(kcat));

    Ledger python = topic("python", Map.of());
    flow(
        python,
        SECOND,
        () -> outside.produceWithPython(writers, python),
        outside.pythonConsumer(python));
  }

  private void startHttp() throws Exception {
    HttpClients http = new HttpClients(cluster);
    Ledger validated = topic("validated", Map.of("confluent.value.schema.validation", "true"));
    long[] next = new long[Ledger.PARTITIONS];
    flow(
        validated,
        Duration.ofSeconds(3),
        () -> http.produce(validated),
        () -> http.consume(validated, next));
    writers.repeat("invalid producer", SELDOM, () -> http.produceWithoutSchema(validated.topic()));
    writers.repeat("schema churn", SELDOM, http::registerAndDeleteSchema);
    writers.repeat("console", SELDOM, http::visitConsole);
  }

  /** Throws the first violation, if there was one. */
  void check() {
    writers.check();
    readers.check();
    long sinceMs = System.currentTimeMillis() - Workers.PATIENCE.toMillis();
    ledgers.forEach(it -> it.requireProgressSince(sinceMs));
  }

  /** Stops writing, and waits until every acknowledged record has been read. */
  void drain() throws InterruptedException {
    writers.finish();
    while (!ledgers.stream().allMatch(Ledger::isDrained)) {
      check();
      Thread.sleep(SECOND);
    }
    readers.finish();
  }

  @Override
  public void close() {
    writers.stop();
    readers.stop();
    ledgers.forEach(System.out::println);
  }
}
