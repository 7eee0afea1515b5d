package io.barnabas.simulator.cluster;

import io.barnabas.log.TopicPartition;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.image.PartitionImage;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.protocol.channel.ClientFetchSession;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchRequest.FetchPartition;
import io.barnabas.protocol.message.FetchRequest.FetchTopic;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.ListOffsetsResponse;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.replication.FetchKey;
import io.barnabas.replication.LogBound;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.WireClient;
import io.barnabas.simulator.cluster.SessionView.Told;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An erratic consumer that checks a fetch session on one broker. Before, during and after each
 * fetch it does a scan: a sessionless fetch of the same positions, which forces the broker to read
 * every partition.
 */
final class SessionWitness {
  /** Only the session uses this client id, so its quota does not throttle the scans. */
  static final String CLIENT_ID = "session";

  private static final Logger LOG = LoggerFactory.getLogger(SessionWitness.class);
  private static final long MS = 1_000_000;
  private static final int NO_LIMIT = 1 << 20;

  /** Larger than any batch, so that a scan returns records for every partition. */
  private static final int SCAN_BYTES = 16 << 10;

  private static final long SCAN_PAUSE_NS = 250 * MS;

  /**
   * A broker with several log directories returns an error for a partition whose read takes this
   * long.
   */
  private static final long LATE_READ_NS = 1_000 * MS;

  /**
   * How many scans may find records while the session's fetch still waits. Counts scans rather than
   * time, because the broker may be paused.
   */
  private static final int MAX_SCANS_WITH_RECORDS = 4;

  private final ClusterClients clients;
  private final SimulatedCluster cluster;
  private final int broker;
  private final int maxPauseMs;
  private final SeededRandomness chance;
  private final WireClient connection;
  private final WireClient scanner;
  private final ClusterClients.Connections leaders;
  private final int version;

  /**
   * Whether to fetch without a session. The broker then keeps an implicit session for the
   * connection.
   */
  private final boolean isSessionless;

  private final ClientFetchSession session = new ClientFetchSession();
  private final Map<FetchKey, FetchPartition> positions = new LinkedHashMap<>();
  private final Map<FetchKey, FetchPartition> seeks = new LinkedHashMap<>();
  private final Map<FetchKey, SessionView> views = new LinkedHashMap<>();
  private final Map<Uuid, String> names = new LinkedHashMap<>();
  private byte isolation;
  private String rack = "";
  private boolean mayHaveQuota;
  private int scans;
  private boolean wasScanSlow;

  SessionWitness(ClusterClients clients, SimulatedCluster cluster, int broker, int maxPauseMs) {
    this.clients = clients;
    this.cluster = cluster;
    this.broker = broker;
    this.maxPauseMs = maxPauseMs;
    chance = clients.newChance();
    connection = clients.newConnections().to(broker).named(CLIENT_ID);
    scanner = clients.newConnections().to(broker);
    leaders = clients.newConnections();
    version = chance.oneOf(List.of(10, 12, 12, 13, 17));
    isSessionless = chance.chance(250);
    chooseReader();
  }

  /** Allows for a quota, which may limit the size of any response. */
  SessionWitness withQuota() {
    mayHaveQuota = true;
    return this;
  }

  void start() {
    clients.later(chance.nextLong(maxPauseMs * MS), this::wander);
  }

  private void chooseReader() {
    isolation = (byte) chance.nextInt(2);
    rack = version < 11 || chance.chance(500) ? "" : SimulatedCluster.rackOf(1 + chance.nextInt(3));
  }

  private void wander() {
    if (!clients.isRunning()) {
      connection.drop();
      return;
    }
    switch (chance.nextInt(60)) {
      case 0 -> chooseReader();
      case 1 -> connection.drop();
      case 2 -> session.replace();
      case 3 -> List.copyOf(positions.keySet()).forEach(this::forget);
      case 4, 5, 6 -> positions.keySet().stream().findFirst().ifPresent(this::forget);
      default -> {}
    }
    seeks.forEach(this::want);
    seeks.clear();
    if (positions.size() < 2 || chance.chance(250)) {
      seekAnywhere();
    }
    if (positions.isEmpty()) {
      start();
    } else {
      new Round(chance.oneOf(List.of(0, 0, 0, 0, 0, 0, 50, 50, 300, 2_000))).begin();
    }
  }

  /**
   * Seeks in a random partition, occasionally one that does not exist yet. Takes effect before the
   * next round.
   */
  private void seekAnywhere() {
    List<TopicImage> topics = new ArrayList<>();
    cluster.image().topics().all().forEach(topics::add);
    if (topics.isEmpty()) {
      return;
    }
    topics.sort(Comparator.comparing(TopicImage::name));
    TopicImage topic = chance.oneOf(topics);
    names.put(topic.id(), topic.name());
    int index = chance.nextInt(topic.partitions().size() + (chance.chance(100) ? 1 : 0));
    FetchKey key =
        version < 13
            ? new FetchKey(Uuid.ZERO, topic.name(), index)
            : new FetchKey(topic.id(), "", index);
    FetchPartition position =
        new FetchPartition()
            .partition(index)
            .partitionMaxBytes(chance.oneOf(List.of(1, 500, 10_000, 10_000)));
    PartitionImage partition = topic.partition(index);
    if (partition == null || partition.leader() < 0) {
      seeks.put(key, position);
      return;
    }
    position.currentLeaderEpoch(chance.chance(300) ? partition.leaderEpoch() : -1);
    LogBound bound = chance.chance(300) ? LogBound.EARLIEST : LogBound.LATEST;
    leaders
        .to(partition.leader())
        .ask(
            7,
            bound.request(List.of(new TopicPartition(topic.name(), index)), _ -> -1),
            ListOffsetsResponse.class,
            found -> {
              long offset = found.topics().getFirst().partitions().getFirst().offset();
              seeks.put(key, position.fetchOffset(Math.max(0, offset)));
            },
            () -> {});
  }

  private void want(FetchKey key, FetchPartition position) {
    positions.put(key, position);
    session.want(key.topicId(), key.topic(), position);
  }

  private void forget(FetchKey key) {
    positions.remove(key);
    session.forget(key.topicId(), key.topic(), key.partition());
  }

  /**
   * Usually advances the position. Otherwise the broker must resend the records, although no
   * request lists their partition.
   */
  private void consume(FetchKey key, Told told) {
    FetchPartition position = Objects.requireNonNull(positions.get(key), "a forgotten partition");
    if ((told.error() != 0 || told.preferredReplica() >= 0) && chance.chance(400)) {
      forget(key);
    } else if (told.bytes() > 0 && chance.chance(850)) {
      want(
          key,
          copy(position)
              .fetchOffset(chance.chance(400) ? told.highWatermark() : told.nextOffset()));
    }
  }

  private static FetchPartition copy(FetchPartition position) {
    return new FetchPartition()
        .partition(position.partition())
        .currentLeaderEpoch(position.currentLeaderEpoch())
        .partitionMaxBytes(position.partitionMaxBytes())
        .fetchOffset(position.fetchOffset());
  }

  private FetchRequest newRequest() {
    return new FetchRequest().isolationLevel(isolation).rackId(rack).maxBytes(NO_LIMIT);
  }

  /**
   * Fetches without a session. Varies logStartOffset, which only followers use, because the broker
   * may serve an identical fetch from its cache.
   */
  private void scan(Consumer<Map<FetchKey, Told>> then, Runnable onLost) {
    scans++;
    long startNs = clients.nowNs();
    List<FetchTopic> topics = new ArrayList<>();
    positions.forEach(
        (key, position) ->
            topics.add(
                new FetchTopic()
                    .topic(key.topic())
                    .topicId(key.topicId())
                    .partitions(
                        List.of(
                            copy(position).logStartOffset(-scans).partitionMaxBytes(SCAN_BYTES)))));
    scanner.ask(
        version,
        newRequest().sessionEpoch(-1).topics(topics),
        FetchResponse.class,
        it -> {
          wasScanSlow |= clients.nowNs() - startNs >= LATE_READ_NS;
          then.accept(read(it, this::limitOf));
        },
        onLost);
  }

  private int limitOf(FetchKey key) {
    FetchPartition position = positions.get(key);
    return position == null ? NO_LIMIT : position.partitionMaxBytes();
  }

  private boolean exceedsLimit(FetchKey key, Map<FetchKey, Told> response) {
    return Objects.requireNonNull(response.get(key)).bytes() > limitOf(key);
  }

  private static Map<FetchKey, Told> read(FetchResponse response, ToIntFunction<FetchKey> limits) {
    Map<FetchKey, Told> told = new LinkedHashMap<>();
    for (var topic : response.responses()) {
      for (var data : topic.partitions()) {
        FetchKey key = new FetchKey(topic.topicId(), topic.topic(), data.partitionIndex());
        told.put(key, Told.of(data, limits.applyAsInt(key)));
      }
    }
    return told;
  }

  private static long bytesOf(Map<FetchKey, Told> response) {
    return response.values().stream().mapToLong(Told::bytes).sum();
  }

  private boolean hasSeveralDirectories() {
    var registration = cluster.image().brokers().get(broker);
    return registration != null && registration.logDirs().size() > 1;
  }

  private boolean isTiered(FetchKey key) {
    return io.barnabas.metadata.image.Tiering.isEnabled(
        cluster.image().configs(ConfigResource.ofTopic(topicOf(key))));
  }

  private String topicOf(FetchKey key) {
    return names.getOrDefault(key.topicId(), key.topic());
  }

  private SessionView newView(FetchKey key) {
    return new SessionView("%s-%d of %s".formatted(topicOf(key), key.partition(), this));
  }

  @Override
  public String toString() {
    return "version %d at broker %s%d".formatted(version, cluster.name(), broker);
  }

  /** One session fetch and its scans. The fetch positions do not change during a round. */
  private final class Round {
    private final FetchRequest request = newRequest();
    private Map<FetchKey, Told> before = Map.of();
    private int scansWithRecords;
    private boolean isWaiting;
    private long beganNs;

    /**
     * Whether the round exceeded the remote fetch wait. Counted from the first scan, because no
     * fetch waits for a remote read on which another fetch has timed out.
     */
    private boolean outlastedRemoteWait;

    Round(int maxWaitMs) {
      request.maxWaitMs(maxWaitMs).minBytes(chance.oneOf(List.of(1, 1, 1, 300)));
      request.maxBytes(chance.oneOf(List.of(1, 400, NO_LIMIT, NO_LIMIT)));
    }

    void begin() {
      beganNs = clients.nowNs();
      wasScanSlow = false;
      scan(this::fetch, SessionWitness.this::start);
    }

    private void fetch(Map<FetchKey, Told> scanned) {
      before = scanned;
      views
          .keySet()
          .removeIf(key -> (!isSessionless && !session.isOpen()) || !positions.containsKey(key));
      isWaiting = true;
      session.fill(request);
      connection.ask(
          version,
          isSessionless ? request.sessionEpoch(-1) : request,
          FetchResponse.class,
          this::onResponse,
          this::giveUp);
      watchWait(scanned);
    }

    private void watchWait(Map<FetchKey, Told> scanned) {
      scansWithRecords = bytesOf(scanned) >= request.minBytes() ? scansWithRecords + 1 : 0;
      if (isWaiting && scansWithRecords > MAX_SCANS_WITH_RECORDS) {
        throw new Violation(
            "A fetch session misses a wake-up: %s waits in %s, and a scan has %s"
                .formatted(SessionWitness.this, request, scanned));
      }
      if (isWaiting && request.maxWaitMs() * MS > MAX_SCANS_WITH_RECORDS * SCAN_PAUSE_NS) {
        clients.later(SCAN_PAUSE_NS, this::goOnWaiting);
      }
    }

    private void goOnWaiting() {
      if (isWaiting && (!clients.isRunning() || chance.chance(20))) {
        connection.drop();
      } else if (isWaiting) {
        scan(this::watchWait, () -> {});
      }
    }

    private void giveUp() {
      isWaiting = false;
      session.replace();
      start();
    }

    private void onResponse(FetchResponse response) {
      isWaiting = false;
      Runnable retry = () -> clients.later(response.throttleTimeMs() * MS, this::giveUp);
      if (response.errorCode() != 0) {
        retry.run();
        return;
      }
      outlastedRemoteWait = clients.nowNs() - beganNs >= Tiering.FETCH_MAX_WAIT_MS * MS;
      session.answered(response.sessionId());
      Map<FetchKey, Told> told = read(response, _ -> NO_LIMIT);
      if (told.keySet().stream()
          .filter(it -> Objects.requireNonNull(told.get(it)).bytes() > 0)
          .skip(1)
          .anyMatch(it -> exceedsLimit(it, told))) {
        throw new Violation(
            "More than the first batch exceeds its limit: %s has %s"
                .formatted(SessionWitness.this, told));
      }
      LOG.debug("{} asks {} and is told {}", SessionWitness.this, request, told);
      scan(after -> compare(told, after, response.throttleTimeMs()), retry);
    }

    private void compare(Map<FetchKey, Told> told, Map<FetchKey, Told> after, int throttleMs) {
      // A read that fails for being slow still counts toward the response's size limit.
      boolean hasTakenRoom =
          bytesOf(told) > 0
              || (hasSeveralDirectories() && told.values().stream().anyMatch(Told::isNotLeader));
      boolean hasOversized = after.keySet().stream().anyMatch(it -> exceedsLimit(it, after));
      boolean mayBeFull =
          hasTakenRoom && (hasOversized || mayHaveQuota || request.maxBytes() < NO_LIMIT);
      // A full fetch uses the client's partition order, so no partition is guaranteed a turn.
      int rivals = request.sessionEpoch() > 0 ? positions.size() : NO_LIMIT;
      for (FetchKey key : positions.keySet()) {
        Told first = Objects.requireNonNull(before.get(key));
        Told own = told.get(key);
        Told last = Objects.requireNonNull(after.get(key));
        // The session keeps getting the error until its slow read ends, whereas each scan starts a
        // new read.
        boolean mayBeLate =
            hasSeveralDirectories()
                && ((own != null && own.isNotLeader())
                    || (wasScanSlow && (first.isNotLeader() || last.isNotLeader())));
        views
            .computeIfAbsent(key, SessionWitness.this::newView)
            .check(
                first,
                own,
                last,
                mayBeFull ? rivals : 0,
                mayBeLate,
                outlastedRemoteWait && isTiered(key));
      }
      if (views.values().stream().anyMatch(SessionView::isSuspect)) {
        clients.later(throttleMs * MS, new Round(0)::begin);
      } else {
        clients.countRead();
        told.forEach(SessionWitness.this::consume);
        clients.later(throttleMs * MS, SessionWitness.this::start);
      }
    }
  }
}
