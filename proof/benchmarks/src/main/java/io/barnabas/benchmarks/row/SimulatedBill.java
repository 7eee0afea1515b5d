package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.wire.Batch;
import io.barnabas.benchmarks.wire.ProduceAnswer;
import io.barnabas.benchmarks.wire.ProduceFrame;
import io.barnabas.broker.Broker;
import io.barnabas.broker.security.Network;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Outbound;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.frame.RequestFrame;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedClient;
import io.barnabas.simulated.SimulatedNetwork.ClientHandler;
import io.barnabas.simulated.SimulatedObjectStore;
import io.barnabas.simulated.SimulatedObjectStore.Request;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Runs a broker with default backup settings for days of virtual time, and counts its object store
 * requests. The last output line has three numbers: PUTs plus LISTs per day, GETs per day, and
 * stored bytes.
 */
final class SimulatedBill {
  private static final int PARTITIONS = 1_000;
  private static final int PARTITIONS_PER_MINUTE = 100;
  private static final int PORT = 9092;
  private static final short CREATE_VERSION = 7;
  private static final long MINUTE_NS = 60_000_000_000L;

  private static final int MAX_HOURS = 168;

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedObjectStore bucket = new SimulatedObjectStore(world);
  private final Queue<ByteBuffer> answers = new ArrayDeque<>();

  /** Hourly request counts, keyed by request type and folder, such as {@code PUT topics}. */
  private final Map<String, long[]> counts = new TreeMap<>();

  private SimulatedBill() {}

  public static void main(String[] arguments) {
    new SimulatedBill().run();
  }

  private void run() {
    SimulatedClient client = start();
    Uuid topic = createTopic(client);
    bucket.observe(this::count);
    write(client, topic);
    System.out.println("  " + world.nowNs() / MINUTE_NS / 60 + " hours of virtual time");
    counts.keySet().forEach(it -> System.out.println("  " + it + ": " + daily(it) + " a day"));
    if (daily("PUT topics") < 2 * PARTITIONS
        || !hasExpiredMerges()
        || bucket.content().keySet().stream().anyMatch(it -> it.contains("-partial"))) {
      throw new IllegalStateException(
          "The backup has not merged, expired and completed its points");
    }
    long storedBytes = bucket.content().values().stream().mapToLong(ByteBuffer::remaining).sum();
    System.out.println((daily("PUT") + daily("LIST")) + " " + daily("GET") + " " + storedBytes);
  }

  /**
   * Whether expiry has reached its steady state, which begins when each partition's second merge
   * leaves the backup window.
   */
  private boolean hasExpiredMerges() {
    return Arrays.stream(counts.getOrDefault("DELETE topics", new long[0])).sum() >= PARTITIONS;
  }

  private void count(Request kind, String key) {
    String what = kind + " " + key.replaceFirst("^((backup/)?\\w+).*", "$1");
    counts
        .computeIfAbsent(what, _ -> new long[MAX_HOURS + 1])[
        (int) (world.nowNs() / MINUTE_NS / 60)]++;
  }

  private long daily(String prefix) {
    return counts.entrySet().stream()
        .filter(it -> it.getKey().startsWith(prefix))
        .mapToLong(it -> busiestDay(it.getValue()))
        .sum();
  }

  /**
   * Returns the count of the busiest 24 hours. Merges and expiry come in waves, which a fixed day
   * could miss.
   */
  private static long busiestDay(long[] byHour) {
    return IntStream.rangeClosed(1, MAX_HOURS - 24)
        .mapToLong(it -> Arrays.stream(byHour, it, it + 24).sum())
        .max()
        .orElseThrow();
  }

  private SimulatedClient start() {
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of(
                "listeners",
                "PLAINTEXT://127.0.0.1:" + PORT,
                "remote.storage.url",
                "s3://simulated",
                "remote.backup.enable",
                "true",
                "remote.backup.key",
                "A".repeat(43),
                "log.durability",
                "pagecache",
                "log.scrub.bytes.per.second",
                "0"),
            new HostDefaults(1, "/disk/data"));
    SimulatedProcess process = world.start(world.newVolume(Path.of("/disk")), 1);
    var network =
        Network.plain(
            process.transport(), it -> it.objectStore().map(_ -> bucket.connect(process)));
    var started = Broker.start(config, process.shards(), network, "here").toCompletableFuture();
    await(started::isDone);
    started.join();
    return world
        .network()
        .connect(
            PORT,
            new ClientHandler() {
              @Override
              public void onFrame(ByteBuffer frame) {
                answers.add(frame);
              }

              @Override
              public void onClosed() {
                throw new IllegalStateException("The broker has closed the connection");
              }
            });
  }

  private Uuid createTopic(SimulatedClient client) {
    var topic =
        new CreateTopicsRequest.CreatableTopic()
            .name("slow")
            .numPartitions(PARTITIONS)
            .replicationFactor((short) 1);
    Outbound request =
        RequestFrame.encode(
            ApiKey.CREATE_TOPICS,
            CREATE_VERSION,
            0,
            "bill",
            new CreateTopicsRequest().topics(List.of(topic)));
    ByteBuffer frame = ByteBuffer.allocate((int) request.sizeBytes());
    request.pieces().forEach(it -> frame.put(((Outbound.Bytes) it).buffer()));
    var response =
        (CreateTopicsResponse)
            ResponseFrame.read(ApiKey.CREATE_TOPICS, CREATE_VERSION, ask(client, frame.flip()));
    return response.topics().getFirst().topicId();
  }

  private void write(SimulatedClient client, Uuid topic) {
    for (int minute = 0; minute < MAX_HOURS * 60 && !hasExpiredMerges(); minute++) {
      world.runFor(MINUTE_NS - world.nowNs() % MINUTE_NS);
      int first = minute * PARTITIONS_PER_MINUTE % PARTITIONS;
      ProduceFrame frame =
          ProduceFrame.of(
              topic,
              IntStream.range(first, first + PARTITIONS_PER_MINUTE).boxed().toList(),
              Batch.of(1, ProduceRow.VALUE_BYTES, world.wallMs()));
      // Frames on the simulated network have no size prefix.
      ProduceAnswer.check(
          ask(client, frame.numbered(minute).position(Integer.BYTES).slice()),
          PARTITIONS_PER_MINUTE);
    }
  }

  private ByteBuffer ask(SimulatedClient client, ByteBuffer request) {
    client.send(request);
    await(() -> !answers.isEmpty());
    return answers.remove();
  }

  private void await(BooleanSupplier condition) {
    if (!world.runUntil(condition, MINUTE_NS)) {
      throw new IllegalStateException("The simulated broker does not answer");
    }
  }
}
