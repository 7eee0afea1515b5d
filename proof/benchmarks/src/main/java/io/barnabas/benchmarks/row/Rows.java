package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.row.ProduceRow.Shape;
import io.barnabas.benchmarks.row.ProduceRow.Spread;
import io.barnabas.benchmarks.server.CloudVolume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows in the order in which a broker goes through them.
 *
 * @param coldGigabytes how much cold data is read, or removed by retention
 * @param restartGigabytes how much is in the logs of a killed broker
 */
public record Rows(int coldGigabytes, int restartGigabytes, CloudVolume.Kind volumes) {
  private static final int BATCH_RECORDS = 160;
  private static final int SMALL_RECORDS = 10;

  /** Just below Kafka's default {@code message.max.bytes}. */
  private static final int LARGE_RECORDS = 1000;

  private static final int LARGE_BYTES = 1030;
  private static final long GIGABYTE = 1_000_000_000;
  private static final int CATCH_UP_GIGABYTES = 4;

  /** Idle memory comes first, memory after the load before the many topics. */
  private static final List<Row> EVERYDAY =
      List.of(
          new StartRow(2),
          new MemoryRow("memory-idle", Metric.IDLE_MEMORY),
          new IdleRow(),
          new ProduceRow(
              "produce-batches",
              Metric.BATCHES,
              Optional.of(Metric.BATCHES_CPU),
              Shape.batches(4, 5, BATCH_RECORDS)),
          produce(
              "produce-idempotent",
              Metric.BATCHES_IDEMPOTENT,
              Shape.batches(4, 5, BATCH_RECORDS).asIdempotent()),
          produce(
              "produce-six",
              Metric.BATCHES_SIX,
              Shape.batches(4, 5, BATCH_RECORDS).spread(Spread.ALL_AT_ONCE)),
          produce("produce-single-32", Metric.SINGLES_32, Shape.batches(32, 1, 1)),
          new CeilingRow(
              "ceiling-batches", Metric.BATCHES_CEILING, Shape.batches(4, 5, BATCH_RECORDS), true),
          new CeilingRow(
              "ceiling-single-32", Metric.SINGLES_32_CEILING, Shape.batches(32, 1, 1), false),
          produce("produce-single-4", Metric.SINGLES_4, Shape.batches(4, 20, 1)),
          new FetchRow("fetch", Metric.FETCH, Metric.FETCH_CPU),
          new EndToEndRow(),
          new MemoryRow("memory-loaded", Metric.LOADED_MEMORY),
          new TopicsRow(),
          new CommitRow("offset-commit", Metric.COMMITS, 5),
          new CommitRow("offset-commit-1", Metric.COMMITS_ONE, 1),
          new TransactionRow("transactions-1", Metric.TRANSACTIONS_ONE, 1, 3, 10, false),
          new TransactionRow("transactions-32", Metric.TRANSACTIONS, 32, 3, 10, false),
          new TransactionRow("copy", Metric.COPIES, 1, 1, 100, true),
          new HeartbeatRow("heartbeat-classic", GroupProtocol.CLASSIC, Metric.HEARTBEATS_CLASSIC),
          new HeartbeatRow(
              "heartbeat-consumer", GroupProtocol.CONSUMER, Metric.HEARTBEATS_CONSUMER),
          new SettleRow(
              "settle-classic",
              GroupProtocol.CLASSIC,
              Metric.SETTLE_JOIN_CLASSIC,
              Metric.SETTLE_LEAVE_CLASSIC),
          new SettleRow(
              "settle-consumer",
              GroupProtocol.CONSUMER,
              Metric.SETTLE_JOIN_CONSUMER,
              Metric.SETTLE_LEAVE_CONSUMER),
          new LoadOffsetsRow());

  private static final List<Row> ENCRYPTED =
      List.of(
          new EncryptedRow(
              new ProduceRow(
                  "produce-tls",
                  Metric.TLS_PRODUCE,
                  Optional.of(Metric.TLS_PRODUCE_CPU),
                  Shape.batches(4, 5, BATCH_RECORDS))),
          new EncryptedRow(new FetchRow("fetch-tls", Metric.TLS_FETCH, Metric.TLS_FETCH_CPU)));

  private static final List<Row> DURABLE =
      List.of(
          produce("journal-batches", Metric.JOURNAL_BATCHES, Shape.batches(4, 5, BATCH_RECORDS)),
          new DiskRow(),
          new ProduceRow(
              "journal-1mb",
              Metric.JOURNAL_LARGE,
              Optional.empty(),
              Shape.batches(4, 3, LARGE_RECORDS).valuesOf(LARGE_BYTES)),
          produce(
                  "journal-200",
                  Metric.JOURNAL_MANY,
                  new Shape(200, 5, SMALL_RECORDS, 100, 200, Spread.ONE_EACH, false))
              .metering(Metric.JOURNAL_MANY_AMPLIFICATION, Metric.JOURNAL_MANY_WRITES));

  private static final Shape LARGE = Shape.batches(4, 3, LARGE_RECORDS).valuesOf(LARGE_BYTES);

  /**
   * The table for an ordinary disk, but for its row that runs once. Gigabytes come late, as a
   * virtual disk stays busy after them.
   */
  public static final List<Row> ORDINARY_DISK =
      List.of(
          new WarmUpRow(produce("warm-up", Metric.PIPELINED, Shape.batches(4, 20, 1))),
          new QuietRow(),
          produce("singles", Metric.SMALL, Shape.batches(32, 1, 1))
              .metering(Metric.SMALL_AMPLIFICATION, Metric.SMALL_WRITES),
          produce("singles-pipelined", Metric.PIPELINED, Shape.batches(4, 20, 1)),
          produce("batches-16kb", Metric.MEDIUM, Shape.batches(4, 5, BATCH_RECORDS))
              .metering(Metric.MEDIUM_AMPLIFICATION, Metric.MEDIUM_WRITES),
          produce("batches-1mb", Metric.LARGE, LARGE)
              .metering(Metric.LARGE_AMPLIFICATION, Metric.LARGE_WRITES),
          new OverwriteRow(),
          new SustainedDiskRow(CATCH_UP_GIGABYTES * GIGABYTE),
          new ZeroFillRow(),
          new BacklogRow(CATCH_UP_GIGABYTES * GIGABYTE),
          new TailLatencyRow());

  private static final FirstReadRow.Pass FRESH =
      new FirstReadRow.Pass(1, false, Metric.FRESH, Metric.FRESH_READ);
  private static final FirstReadRow.Pass FRESH_LARGE =
      new FirstReadRow.Pass(2, false, Metric.FRESH_LARGE, Metric.FRESH_LARGE_READ);
  private static final FirstReadRow.Pass UNCACHED =
      new FirstReadRow.Pass(2, true, Metric.UNCACHED, Metric.UNCACHED_READ);
  private static final FirstReadRow.Pass UNCACHED_ALONE =
      new FirstReadRow.Pass(1, true, Metric.UNCACHED_EACH, Metric.UNCACHED_READ);

  private static final List<Row> FIRST_READS =
      List.of(
          new PerfToolsRow(),
          new FirstReadRow("fresh-1gb", GIGABYTE, List.of(FRESH)),
          new FirstReadRow("fresh-3gb", 3 * GIGABYTE, List.of(FRESH_LARGE)),
          new FirstReadRow("uncached", GIGABYTE, List.of(UNCACHED, UNCACHED_ALONE)));

  /** Apart from the others, whose data would not leave it enough disk. */
  public static final Row CLIENTS = new ClientsRow();

  public static final Row BEYOND_MEMORY =
      new BeyondMemoryRow(produce("beyond-memory", Metric.BEYOND, LARGE));

  /** Whether a row runs on a stand-in for a cloud volume. */
  public static boolean isCapped(Row row) {
    return row instanceof CappedRow;
  }

  /** What runs when nothing is named. */
  public List<Row> everyday() {
    return EVERYDAY;
  }

  /**
   * The headline rows of the raw generator. Gigabytes come late, as a virtual disk stays busy after
   * them.
   */
  public List<Row> headline() {
    return List.of(
        new StartRow(0),
        named("memory-idle"),
        named("cpu-idle"),
        named("warm-up"),
        named("quiet-p99"),
        named("batches-16kb"),
        new HeadlineReadRow(named("fetch")),
        named("batches-1mb"),
        named("disk-overwrite"));
  }

  /** The headline rows with three replicas. */
  public List<Row> threeNodes() {
    return ThreeNodesRow.headline(volumes);
  }

  public static boolean isOnThreeVolumes(Row row) {
    return row instanceof ThreeNodesRow;
  }

  private Row named(String name) {
    return all().stream().filter(row -> row.name().equals(name)).findFirst().orElseThrow();
  }

  /** These and the long ones, which want other brokers beside them, or much disk. */
  public List<Row> all() {
    return Stream.of(
            EVERYDAY,
            SteadyRows.ONE_BROKER,
            ENCRYPTED,
            DURABLE,
            ORDINARY_DISK,
            FIRST_READS,
            SteadyRows.OWN_BROKERS,
            SteadyRows.HALVES,
            FootprintRow.ALL,
            CappedRow.all(volumes),
            List.<Row>of(new LongCappedRow(volumes)),
            FullSpeedRow.ALL,
            threeNodes(),
            ThreeNodesRow.parts(volumes),
            List.of(CLIENTS, BEYOND_MEMORY),
            featuresAndRestarts())
        .flatMap(List::stream)
        .toList();
  }

  private List<Row> featuresAndRestarts() {
    return List.of(
        new CatchUpRow(CATCH_UP_GIGABYTES * GIGABYTE),
        new ColdRow(coldGigabytes * GIGABYTE),
        new SearchRow(GIGABYTE),
        new LibraryRow(),
        new QueueRow(),
        new RegistryRow(),
        new HttpRow(),
        new InterfacesRow(),
        new ConsoleRow(),
        new ScheduleRow(),
        new ScheduleRow.Cleaning(),
        new ValidationRow(),
        new MirrorRow(coldGigabytes * GIGABYTE),
        new IdleMirrorRow(10_000),
        OwnBrokerRow.authorized(
            produce(
                "produce-authorizer",
                Metric.AUTHORIZED_PRODUCE,
                Shape.batches(4, 5, BATCH_RECORDS))),
        OwnBrokerRow.authorized(
            produce("singles-authorizer", Metric.AUTHORIZED_SINGLES, Shape.batches(32, 1, 1))),
        OwnBrokerRow.recompressed(
            produce("recompression", Metric.RECOMPRESSION, Shape.batches(4, 5, BATCH_RECORDS))),
        new RestartRow("restart-kill", 1000, restartGigabytes * GIGABYTE, true),
        new RestartRow("restart-2000", 2000, 0, false),
        new ClusterRow(),
        new ReplicatedLatencyRow(),
        new TieredReadRow(),
        new TieredProduceRow(
            produce(
                "tiered-produce",
                Metric.TIERED_PRODUCE_BEFORE,
                Shape.batches(4, 5, BATCH_RECORDS))),
        new TieredReplicaRow(coldGigabytes * GIGABYTE),
        new TieredJoinRow(coldGigabytes * GIGABYTE),
        new CommitFailuresRow(),
        new TieredHeapRow(),
        new BackupCostRow(),
        new BackupCommitRow(),
        new BackupHeapRow(),
        new BackupProduceRow(
            produce(
                "backup-produce",
                Metric.BACKUP_PRODUCE_WITHOUT,
                Shape.batches(4, 5, BATCH_RECORDS))),
        new RetentionRow(coldGigabytes * GIGABYTE),
        new ThreadsRow(new Shape(64, 5, BATCH_RECORDS, 100, 64, Spread.ONE_EACH, false), LARGE),
        new ManyPartitionsRow("partitions-20000", 2, 10_000));
  }

  private static ProduceRow produce(String name, Metric throughput, Shape shape) {
    return new ProduceRow(name, throughput, Optional.empty(), shape);
  }
}
