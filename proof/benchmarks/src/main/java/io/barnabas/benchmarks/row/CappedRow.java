package io.barnabas.benchmarks.row;

import static io.barnabas.benchmarks.row.Tiering.join;

import io.barnabas.benchmarks.client.Endpoint;
import io.barnabas.benchmarks.client.JsonRecords;
import io.barnabas.benchmarks.client.Replay;
import io.barnabas.benchmarks.client.SteadyClients;
import io.barnabas.benchmarks.client.Traffic;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.server.Barnabas;
import io.barnabas.benchmarks.server.BrokerProcess;
import io.barnabas.benchmarks.server.CloudVolume;
import io.barnabas.benchmarks.server.CloudVolume.Caps;
import io.barnabas.benchmarks.server.Contestant;
import io.barnabas.benchmarks.server.DeviceFigures;
import io.barnabas.benchmarks.server.PageCache;
import io.barnabas.benchmarks.server.ThreeNodes;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/** Measures Kafka's clients against one broker on a stand-in for a cloud volume. */
record CappedRow(Load load, CloudVolume.Kind kind) implements Row {
  static final JsonRecords.Sizes SIZES = new JsonRecords.Sizes(2_500, 15_000);
  private static final int COLD_PARTITIONS = 48;
  private static final long REPAIRED_BYTES = 1_280_000_000;
  private static final int SPARE_GIGABYTES = 10;

  /** By then, retention deletes as many segments as are rolled. */
  private static final Duration UNTIL_RETENTION = Duration.ofSeconds(80);

  /** The names of a load's {@link Metric}s start with its own. */
  enum Load {
    CAPPED(105, 48),
    CAPPED_LATENCY(40, 48),
    CAPPED_REPLAY(40, 48),
    CAPPED_COMPACTION(40, 48),
    CAPPED_BACKUP(40, 48),
    /** Three nodes share the cores, so the rate is lower. */
    CAPPED_REBUILD(20, 48),
    CAPPED_REPAIR(96, 48),
    CAPPED_IOPS(5, 1_000),
    CAPPED_WIDE(40, 2_000),
    CAPPED_SLOWING(19, 48),
    CAPPED_HIGHEST(1_000, 300),
    CAPPED_HIGHEST_LZ4(1_000, 300);

    private final int megabytesPerSecond;
    private final int partitions;

    Load(int megabytesPerSecond, int partitions) {
      this.megabytesPerSecond = megabytesPerSecond;
      this.partitions = partitions;
    }

    boolean isFlood() {
      return this == CAPPED_HIGHEST || this == CAPPED_HIGHEST_LZ4;
    }

    Caps caps() {
      return switch (this) {
        case CAPPED_IOPS -> Caps.FEW_REQUESTS;
        case CAPPED_SLOWING -> Caps.fast(1_000);
        default -> Caps.GP3;
      };
    }

    Traffic traffic(int slowdown) {
      int perSecond = megabytesPerSecond * 1_000_000 / slowdown / SIZES.meanBytes();
      // Fifty full buffers of the default size would not fit into this JVM.
      return isFlood()
          ? new Traffic(
              perSecond,
              partitions,
              50,
              0, // retention would overtake a lagging group
              Map.of(
                  "buffer.memory",
                  "8388608",
                  "compression.type",
                  this == CAPPED_HIGHEST ? "none" : "lz4"))
          : new Traffic(perSecond, partitions, 2, 1, Map.of());
    }

    Metric metric(String suffix) {
      return Metric.valueOf(name() + suffix);
    }
  }

  static List<Row> all(CloudVolume.Kind kind) {
    return Stream.of(Load.values()).<Row>map(it -> new CappedRow(it, kind)).toList();
  }

  @Override
  public String name() {
    return load.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  @Override
  public void measure(Session session) throws IOException {
    if (load == Load.CAPPED_BACKUP && !(session.contestant() instanceof Barnabas)) {
      return;
    }
    Duration longest =
        session.windows().maxWarmUp().plus(session.windows().measured().multipliedBy(2));
    try (var volume =
        new CloudVolume(kind, session.data(), SPARE_GIGABYTES + bytesIn(longest) / 1_000_000_000)) {
      switch (load) {
        case CAPPED_BACKUP -> measureBesideBackup(session, volume);
        case CAPPED_REBUILD -> measureBesideRebuild(session, volume);
        case CAPPED_REPAIR -> measureBesideRepair(session, volume);
        default -> {
          try (var broker = BrokerProcess.start(contestant(session), volume.folder())) {
            measureOn(session.of(broker), volume);
          }
        }
      }
    }
  }

  private void measureOn(Session session, CloudVolume volume) throws IOException {
    try (var clients = clients(session, new NewTopic(name(), load.partitions, (short) 1))) {
      clients.prime();
      switch (load) {
        case CAPPED_REPLAY -> measureBesideReplay(session, volume, clients);
        case CAPPED_COMPACTION -> measureBesideCompaction(session, volume, clients);
        default -> {
          warmUp(session, volume, clients);
          if (load == Load.CAPPED_SLOWING) {
            volume.cap(Caps.fast(10_000));
          }
          window(session, clients);
        }
      }
      volume.uncap();
    }
  }

  private SteadyClients clients(Session session, NewTopic topic) {
    return new SteadyClients(
        Endpoint.of(session.broker()),
        topic,
        load.traffic(kind.slowdown()),
        new JsonRecords(SIZES));
  }

  private Filling coldTopic(Session session) {
    Duration before = load == Load.CAPPED_BACKUP ? session.windows().maxWarmUp() : Duration.ZERO;
    return new Filling(
        "cold",
        COLD_PARTITIONS,
        bytesIn(session.windows().measured().plus(before)),
        32,
        SIZES.meanBytes());
  }

  /** The cleaner reads the segment twice and writes it once, which outlasts the window. */
  private void measureBesideCompaction(Session session, CloudVolume volume, SteadyClients clients)
      throws IOException {
    CompactedTopic.fill(
        session, Math.min(Integer.MAX_VALUE, bytesIn(session.windows().measured()) / 4), "delete");
    BrokerProcess.writeBackDirtyPages(volume.folder());
    PageCache.forget(session.broker().folder());
    warmUp(session, volume, clients);
    Endpoint.of(session.broker()).configure(CompactedTopic.NAME, "cleanup.policy", "compact");
    window(session, clients);
  }

  /**
   * The backup needs a restart, so its upload runs during the warm-up too. The bucket is not
   * capped.
   */
  private void measureBesideBackup(Session session, CloudVolume volume) throws IOException {
    Path bucket = Files.createTempDirectory(session.data(), "bucket");
    BrokerProcess broker = BrokerProcess.start(contestant(session), volume.folder());
    try {
      coldTopic(session).into(broker, volume.folder());
      Contestant backedUp =
          contestant(session)
              .with(
                  "remote.log.storage.system.enable=true",
                  "remote.backup.enable=true",
                  "remote.backup.shutdown.timeout.ms=0",
                  "remote.storage.url=" + bucket.toUri(),
                  "remote.backup.key=" + Base64.getEncoder().encodeToString(new byte[32]));
      PageCache.forget(broker.folder());
      volume.cap(load.caps());
      broker = broker.restartAs(backedUp);
      measureOn(session.of(broker), volume);
    } finally {
      broker.close();
      BrokerProcess.removeFolder(bucket);
    }
  }

  /**
   * Node 1 leads everything. Node 0, on the capped volume, follows the producers' topic and is
   * given the cold one.
   */
  private void measureBesideRebuild(Session session, CloudVolume volume) throws IOException {
    NewTopic live = topicOn(name(), load.partitions, List.of(1, 0));
    try (var nodes = threeNodes(session, volume);
        var admin = Admin.create(Endpoint.of(nodes.node(1)).settings());
        var clients = clients(session.of(nodes.node(1)), live)) {
      clients.prime();
      fill(session.of(nodes.node(1)), admin, coldTopic(session), List.of(1));
      warmUp(session, volume, clients);
      var target = Optional.of(new NewPartitionReassignment(List.of(1, 0)));
      var targets =
          IntStream.range(0, COLD_PARTITIONS)
              .boxed()
              .collect(Collectors.toMap(it -> new TopicPartition("cold", it), _ -> target));
      join(admin.alterPartitionReassignments(targets).all());
      window(session.of(nodes.node(0)), clients);
      volume.uncap();
    }
  }

  /**
   * Node 0, on the capped volume, has the producers' topic, and restarts without a cold replica.
   */
  private void measureBesideRepair(Session session, CloudVolume volume) throws IOException {
    NewTopic live = topicOn(name(), load.partitions, List.of(0));
    var cold = new Filling("cold", 1, REPAIRED_BYTES / kind.slowdown(), 32, SIZES.meanBytes());
    try (var nodes = threeNodes(session, volume);
        var admin = Admin.create(Endpoint.of(nodes.node(1)).settings());
        var clients = clients(session.of(nodes.node(1)), live)) {
      clients.prime();
      fill(session.of(nodes.node(1)), admin, cold, List.of(1, 0));
      nodes.node(0).stop();
      BrokerProcess.removeFolder(nodes.node(0).folder().resolve("data/cold-0"));
      BrokerProcess.writeBackDirtyPages(volume.folder());
      volume.cap(load.caps());
      nodes.restart(0);
      var seconds = CompletableFuture.supplyAsync(() -> secondsUntilInSync(admin));
      window(session.of(nodes.node(0)), clients);
      session.record(Metric.CAPPED_REPAIR_SECONDS, seconds.join());
      volume.uncap();
    }
  }

  private static ThreeNodes threeNodes(Session session, CloudVolume volume) throws IOException {
    return ThreeNodes.start(
        session.contestant(), id -> id == 0 ? volume.folder() : session.data(), List.of());
  }

  private static void fill(Session leader, Admin admin, Filling cold, List<Integer> replicas)
      throws IOException {
    NewTopic created =
        topicOn(cold.topic(), cold.partitions(), replicas)
            .configs(Map.of("min.insync.replicas", Integer.toString(replicas.size())));
    var id = join(admin.createTopics(List.of(created)).topicId(cold.topic()));
    cold.into(
        leader.broker(),
        leader.data(),
        new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()));
  }

  private static double secondsUntilInSync(Admin admin) {
    long startNanos = System.nanoTime();
    while (join(admin.describeTopics(List.of("cold")).allTopicNames()).values().stream()
        .anyMatch(it -> it.partitions().getFirst().isr().size() < 2)) {
      if (System.nanoTime() - startNanos > Duration.ofMinutes(10).toNanos()) {
        throw new IllegalStateException("The wiped replica is not rebuilt");
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
    return (System.nanoTime() - startNanos) / 1e9;
  }

  private static NewTopic topicOn(String name, int partitions, List<Integer> replicas) {
    return new NewTopic(
        name,
        IntStream.range(0, partitions).boxed().collect(Collectors.toMap(it -> it, _ -> replicas)));
  }

  private long bytesIn(Duration time) {
    return time.toSeconds() * Caps.GP3.megabytesPerSecond() * 1_000_000 / kind.slowdown();
  }

  private Contestant contestant(Session session) {
    return load.isFlood()
        ? session
            .contestant()
            .with(
                "log.roll.ms=60000",
                "log.roll.jitter.ms=50000",
                "log.retention.ms=20000",
                "log.retention.check.interval.ms=5000",
                "log.segment.delete.delay.ms=5000")
        : session
            .contestant()
            .with("log.cleaner.backoff.ms=" + (load == Load.CAPPED_COMPACTION ? 500 : 15_000));
  }

  private void measureBesideReplay(Session session, CloudVolume volume, SteadyClients clients)
      throws IOException {
    Filling cold = coldTopic(session);
    long records = cold.into(session.broker(), volume.folder()).records();
    PageCache.forget(session.broker().folder());
    warmUp(session, volume, clients);
    try (var replay = new Replay(Endpoint.of(session.broker()), cold.topic(), records)) {
      window(session, clients);
      session.record(Metric.CAPPED_REPLAY_CONSUMED, replay.stop() / 1e6);
    }
  }

  /**
   * Runs for the whole limit even if the compilers are idle, so that the kernel's write-back has
   * begun.
   */
  private void warmUp(Session session, CloudVolume volume, SteadyClients clients)
      throws IOException {
    BrokerProcess.writeBackDirtyPages(volume.folder());
    volume.cap(load.caps());
    run(clients, load.isFlood() ? UNTIL_RETENTION : session.windows().maxWarmUp());
  }

  /** Clients that can't hold their rate send for twice the given time. */
  private SteadyClients.Outcome run(SteadyClients clients, Duration time) {
    return clients.run(
        load.isFlood() ? time.dividedBy(2) : time, load.traffic(kind.slowdown()).perSecond());
  }

  private void window(Session session, SteadyClients clients) throws IOException {
    BrokerProcess broker = session.broker();
    session.profiler().begin(broker.pid());
    DeviceFigures before = DeviceFigures.under(broker.folder()).orElseThrow();
    long dirtyBefore = PageCache.dirtyBytes();
    double cpuBefore = broker.figures().workSeconds();
    long startNanos = System.nanoTime();
    SteadyClients.Outcome outcome = run(clients, session.windows().measured());
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    double cpu = broker.figures().workSeconds() - cpuBefore;
    DeviceFigures after = DeviceFigures.under(broker.folder()).orElseThrow();
    long unwrittenBytes = PageCache.dirtyBytes() - dirtyBefore;
    session.profiler().end(broker.pid(), session.contestant().title() + " " + name());

    long writtenBytes = after.writtenBytes() - before.writtenBytes();
    session.record(
        load.metric(""), outcome.rateShare() * load.megabytesPerSecond / kind.slowdown());
    if (kind.slowdown() > 1) {
      session.note(
          name(),
          "the volume and the offered rate were %d times slower than stated"
              .formatted(kind.slowdown()));
    }
    if (!load.isFlood()) {
      session.record(load.metric("_P50"), load.metric("_P99"), outcome.endToEndNanos());
    }
    if (load == Load.CAPPED_COMPACTION
        || load == Load.CAPPED_BACKUP
        || load == Load.CAPPED_REPLAY) {
      session.record(
          load.metric("_READ"), (after.readBytes() - before.readBytes()) / seconds / 1e6);
    }
    session.record(load.metric("_DEVICE"), writtenBytes / seconds / 1e6);
    session.record(load.metric("_WRITES"), (after.writes() - before.writes()) / seconds);
    session.record(load.metric("_CPU"), 100 * cpu / seconds);
    if (unwrittenBytes > writtenBytes / 10) {
      session.note(
          name(),
          "unwritten data in the page cache grew by %d MB, so a longer run may be slower"
              .formatted(unwrittenBytes / 1_000_000));
    }
  }
}
