package io.barnabas.quorum;

import io.barnabas.config.QuorumSettings;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Volume;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.EndQuorumEpochRequest;
import io.barnabas.protocol.message.RemoveRaftVoterRequest;
import io.barnabas.protocol.metadata.BeginTransactionRecord;
import io.barnabas.protocol.metadata.EndTransactionRecord;
import io.barnabas.quorum.log.DiskRaftLog;
import io.barnabas.quorum.log.ElectionFile;
import io.barnabas.quorum.log.LogRepair;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.LeaderAndEpoch;
import org.apache.kafka.raft.QuorumConfig;
import org.apache.kafka.raft.RaftAccess;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.errors.NotLeaderException;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.server.common.OffsetAndEpoch;
import org.apache.kafka.snapshot.SnapshotWriter;
import org.jspecify.annotations.Nullable;

/** This node's copy of Kafka's Raft client, with its log. To be used on its thread. */
final class RaftNode implements RaftThread.Pollable {
  /** As long as Kafka's brokers hold a fetch back. */
  static final int FETCH_MAX_WAIT_MS = 500;

  /** As with Kafka's defaults. With fewer, a quiet leader would be taken for a dead one. */
  private static final int FETCHES_PER_TIMEOUT = 4;

  /** The others have this long to elect one of them before a leader ends. */
  private static final int SHUTDOWN_MS = 2_000;

  private static final int RECORDS_PER_BATCH = 1_000;

  /** As in Kafka. A batch may have 8 MiB, and the death of a large broker changes more. */
  private static final int MAX_RECORDS_AT_ONCE = 10_000;

  /** Enough for five controllers with ids in a row. */
  private static final int TURNS = 5;

  private static final long TURN_MS = 100;

  /** An election that fails may have failed for another voter's slow disk: the next allows more. */
  private static final long WRITE_MS_PER_FAILED_ELECTION = 500;

  /** How long a voter's removal waits for an election, and how often it looks. */
  private static final long ELECTION_PATIENCE_MS = 10_000;

  private static final long LOOK_MS = 50;

  private final QuorumMember member;
  private final Peers peers;
  private final Inbox inbox;
  private final Expirations expirations;
  private final Time time;
  private final int seed;
  private final Sink sink;
  private final CommitListener committed;
  private final LeaderClaims claims;
  private @Nullable DiskRaftLog log;
  private @Nullable KafkaRaftClient<Message> client;
  private @Nullable RepairGuard guard;
  private Optional<InetSocketAddress> toldAddress = Optional.empty();
  private long endAtStart;

  /** When the election state was last written, and how long such a write is taken to last. */
  private long writtenAtMs;

  private long writeMs;

  /** The end of what is committed, and the epoch in which this node learnt of it. */
  private long committedEnd = -1;

  private int epochOfCommit;
  private boolean isCaughtUp;
  private int epochGivenUp = -1;
  private volatile short kraftVersion;
  private volatile boolean isOnlyVoter = true;

  /** Takes what was committed, and the news that this is all there was at the start. */
  interface Sink extends CommitListener.Sink {
    void onCaughtUp();

    /** A node whose log does not name the voters learns this later than who leads. */
    void onLeaderAddress(LeaderAndEpoch leader, InetSocketAddress address);
  }

  RaftNode(
      QuorumMember member,
      Peers peers,
      Inbox inbox,
      Expirations expirations,
      Time time,
      int seed,
      Sink sink) {
    this.member = member;
    this.peers = peers;
    this.inbox = inbox;
    this.expirations = expirations;
    this.time = time;
    this.seed = seed;
    this.sink = sink;
    this.committed = new CommitListener(sink);
    this.claims = new LeaderClaims(member, time);
  }

  Peers peers() {
    return peers;
  }

  void open(Volume volume, RaftStatus status) throws IOException {
    LogRepair repair = LogRepair.check(volume, member.folder(), member.settings().isController());
    DiskRaftLog opened = DiskRaftLog.open(volume, member.folder());
    log = opened;
    opened.reportEndTo(repair);
    peers.withholdVoteRequestsWhile(repair::isUnderWay);
    peers.admitLeadersBy(
        (leader, epoch) -> claims.admits(leader, epoch, client().leaderAndEpoch()));
    endAtStart = repair.acknowledgedEnd().offset();
    QuorumSettings settings = member.settings();
    Endpoints endpoints =
        Endpoints.fromInetSocketAddresses(
            settings.isController() ? Map.of(listener(), member.address()) : Map.of());
    ElectionFile elections = new ElectionFile(volume, member.folder());
    if (!settings.isController()) {
      // It votes for nobody. After a crash that took the log, the library fails over a known
      // leader.
      elections.clear();
    }
    elections.restore(repair.isReplicated());
    if (settings.isController()
        && elections.readElectionState().isEmpty()
        && !repair.isUnderWay()) {
      ReplicaKey key = ReplicaKey.of(member.nodeId(), directoryId());
      new FirstVoter(member, key, endpoints, opened).begin(time.milliseconds());
    }
    KafkaRaftClient<Message> created =
        RaftAccess.client(
            new RaftAccess.Identity(
                member.nodeId(),
                directoryId(),
                settings.isController(),
                member.clusterId(),
                member.bootstrap(),
                endpoints),
            new RaftAccess.World(
                peers, inbox, opened, new SmallBuffers(), time, expirations, new Random(seed)),
            new MetadataSerde(),
            Math.min(FETCH_MAX_WAIT_MS, settings.fetchTimeoutMs() / FETCHES_PER_TIMEOUT),
            configs(settings));
    guard =
        new RepairGuard(
            member.nodeId(),
            repair,
            elections,
            id -> created.voterNode(id, listener()).isPresent());
    created.register(committed);
    Metrics metrics = new Metrics(time);
    created.initialize(settings.voters(), guard(), metrics, status::setIgnoresStaticVoters);
    status.follow(metrics);
    client = created;
  }

  private static QuorumConfig configs(QuorumSettings settings) {
    Map<String, Object> configs = new HashMap<>(settings.timings());
    configs.put(QuorumConfig.QUORUM_AUTO_JOIN_ENABLE_CONFIG, settings.joinsByItself());
    // The controller gathers what comes while a commit is under way.
    configs.put(QuorumConfig.QUORUM_LINGER_MS_CONFIG, 0);
    return new QuorumConfig(new AbstractConfig(QuorumConfig.CONFIG_DEF, configs, false));
  }

  private Uuid directoryId() {
    return new Uuid(
        member.directoryId().mostSignificantBits(), member.directoryId().leastSignificantBits());
  }

  private ListenerName listener() {
    return new ListenerName(member.settings().listener());
  }

  private KafkaRaftClient<Message> client() {
    return Objects.requireNonNull(client);
  }

  /** Whether the library ran on a partial log. Any thread, once it has failed. */
  boolean wasRepairing() {
    return client != null && guard().repair().isUnderWay();
  }

  private RepairGuard guard() {
    return Objects.requireNonNull(guard);
  }

  @Override
  public void poll() {
    long writes = guard().file().writes();
    long startMs = time.milliseconds();
    claims.requireNoOtherSelf();
    client().poll();
    long nowMs = time.milliseconds();
    int epoch = client().leaderAndEpoch().epoch();
    if (committed.nextOffset() != committedEnd) {
      committedEnd = committed.nextOffset();
      epochOfCommit = epoch;
    }
    if (guard().file().writes() != writes) {
      writtenAtMs = nowMs;
      writeMs =
          Math.max(nowMs - startMs, (epoch - epochOfCommit - 1) * WRITE_MS_PER_FAILED_ELECTION);
      RaftAccess.allowForDisk(client(), nowMs, writeMs);
    }
    if (writeMs > 0) {
      RaftAccess.allowForFollowers(
          client(), nowMs, writtenAtMs, writeMs, member.settings().fetchTimeoutMs());
    }
    Objects.requireNonNull(log).requireReadable();
    RaftAccess.rereadVotersAfterTruncation(client());
    peers.flush();
  }

  @Override
  public boolean isRunning() {
    return client().isRunning();
  }

  @Override
  public void afterPolls() {
    kraftVersion = client().kraftVersion().featureLevel();
    if (!leaderAddress().equals(toldAddress)) {
      toldAddress = leaderAddress();
      toldAddress.ifPresent(address -> sink.onLeaderAddress(client().leaderAndEpoch(), address));
    }
    LogRepair repair = guard().repair();
    isOnlyVoter = RaftAccess.isOnlyVoter(client());
    repair.noteReplicated(!isOnlyVoter);
    if (!isCaughtUp && !repair.isUnderWay() && committed.nextOffset() >= offsetToCatchUpWith()) {
      isCaughtUp = true;
      sink.onCaughtUp();
    }
  }

  /**
   * All that the leader has committed, and all that this node may have acted on before: on older
   * metadata, a broker would delete logs that it was given since. A follower's own high watermark
   * does not tell, for it ends with what has been fetched.
   */
  private long offsetToCatchUpWith() {
    return client().leaderAndEpoch().isLeader(member.nodeId())
        ? client().highWatermark().orElse(Long.MAX_VALUE)
        : Math.max(peers.leadersHighWatermark(), Math.min(endAtStart, client().logEndOffset()));
  }

  /** Returns the offset of the last record, which is not committed yet. */
  long append(int epoch, List<Message> records) {
    long lastOffset =
        records.size() > MAX_RECORDS_AT_ONCE
            ? prepareTransaction(epoch, records)
            : client().prepareAppend(epoch, records);
    client().schedulePreparedAppend();
    return lastOffset;
  }

  /** Several batches that count together or not at all (KIP-868). */
  private long prepareTransaction(int epoch, List<Message> records) {
    client().prepareAppend(epoch, List.of(new BeginTransactionRecord()));
    inBatches(records).forEach(batch -> client().prepareAppend(epoch, batch));
    return client().prepareAppend(epoch, List.of(new EndTransactionRecord()));
  }

  private static Stream<List<Message>> inBatches(List<Message> records) {
    return records.stream().gather(Gatherers.windowFixed(RECORDS_PER_BATCH));
  }

  /**
   * Waits for the leader no longer, once in its epoch. Nodes do so one after the other: two that
   * ask for votes at once take them from each other, and that costs a second.
   */
  void giveUpLeader() {
    int epoch = client().leaderAndEpoch().epoch();
    if (epoch != epochGivenUp) {
      epochGivenUp = epoch;
      RaftAccess.hurry(client(), time.milliseconds(), member.nodeId() % TURNS * TURN_MS);
    }
  }

  /** The library tells the other voters at once, and writes nothing for that. */
  void resign(int epoch) {
    if (client()
        .leaderAndEpoch()
        .equals(new LeaderAndEpoch(OptionalInt.of(member.nodeId()), epoch))) {
      client().resign(epoch);
    }
  }

  /** Any thread. */
  boolean isOnlyVoter() {
    return isOnlyVoter;
  }

  /** Any thread. */
  short kraftVersion() {
    return kraftVersion;
  }

  /** Any thread: the library guards its history of voters with a lock. */
  boolean isVoter(int nodeId) {
    return client != null && client.voterNode(nodeId, listener()).isPresent();
  }

  void upgradeKraftVersion(int epoch, boolean validateOnly) {
    try {
      client().upgradeKRaftVersion(epoch, KRaftVersion.KRAFT_VERSION_1, validateOnly);
      inbox.wakeup();
    } catch (InvalidUpdateVersionException e) {
      throw new RefusedException(ErrorCode.INVALID_UPDATE_VERSION, String.valueOf(e.getMessage()));
    }
  }

  static boolean isNotLeader(RuntimeException failure) {
    return failure instanceof NotLeaderException;
  }

  CompletionStage<ApiMessage> handle(Message request, short version) {
    if (!guard().admits(request) || endsUnknownLeader(request)) {
      return CompletableFuture.completedStage(
          Peers.noAnswer(Objects.requireNonNull(ApiKey.forId(request.apiKey()))));
    }
    if (request instanceof RemoveRaftVoterRequest removal) {
      return remove(removal, version);
    }
    if (request.apiKey() == ApiKey.VOTE.id()) {
      RaftAccess.allowPreVotesAfterFetchTimeout(client(), time.milliseconds());
    }
    return pass(request, version);
  }

  private CompletionStage<ApiMessage> pass(Message request, short version) {
    return client()
        .handle(
            new RaftRequest.Inbound(
                listener(),
                peers.newCorrelationId(),
                version,
                KafkaMessages.kafkaRequest(request, version),
                time.milliseconds()))
        .thenApply(RaftResponse::data);
  }

  /** The library refuses a removal until its leader has committed in its own epoch. */
  private CompletionStage<ApiMessage> remove(RemoveRaftVoterRequest removal, short version) {
    return once(() -> !leadsWithoutCommit())
        .thenCompose(
            _ -> {
              if (removesLeaderOfTwo(removal)) {
                return handOver();
              }
              // This node may win an election before the library takes the request.
              boolean wasLeader = client().leaderAndEpoch().isLeader(member.nodeId());
              return pass(removal, version)
                  .thenCompose(
                      response ->
                          !wasLeader && leadsWithoutCommit()
                              ? remove(removal, version)
                              : CompletableFuture.completedStage(response));
            });
  }

  private boolean leadsWithoutCommit() {
    return client().leaderAndEpoch().isLeader(member.nodeId())
        && client().highWatermark().isEmpty();
  }

  /** Answers when the next leader has committed: Kafka's admin client looks for it only once. */
  private CompletionStage<ApiMessage> handOver() {
    long end = client().logEndOffset();
    int epoch = client().leaderAndEpoch().epoch();
    client().resign(epoch);
    return once(() ->
            client().leaderAndEpoch().epoch() > epoch && client().highWatermark().orElse(0) > end)
        .thenApply(
            _ ->
                RaftUtil.removeVoterResponse(
                    Errors.NOT_LEADER_OR_FOLLOWER,
                    "This controller hands over before it is removed"));
  }

  /** Completes when the condition holds, or when an election would be over. */
  private CompletionStage<Void> once(BooleanSupplier condition) {
    return once(condition, time.milliseconds() + ELECTION_PATIENCE_MS);
  }

  private CompletionStage<Void> once(BooleanSupplier condition, long deadlineMs) {
    return condition.getAsBoolean() || time.milliseconds() >= deadlineMs
        ? Stages.done()
        : Stages.settled(expirations.failAfter(LOOK_MS))
            .thenCompose(_ -> once(condition, deadlineMs));
  }

  /**
   * If it crashed before the other voter had the record, neither could ever be elected. As a
   * follower it is removed by a quorum of one, and callers retry with the next leader.
   */
  private boolean removesLeaderOfTwo(RemoveRaftVoterRequest removal) {
    return removal.voterId() == member.nodeId()
        && removal.voterDirectoryId().equals(member.directoryId())
        && (removal.clusterId() == null || member.clusterId().equals(removal.clusterId()))
        && client().kraftVersion().isReconfigSupported()
        && RaftAccess.leadsOneVoter(client());
  }

  /**
   * The library fails over a resigning leader whose address it has from nowhere, as on a new log.
   */
  private boolean endsUnknownLeader(Message request) {
    LeaderAndEpoch known = client().leaderAndEpoch();
    return request instanceof EndQuorumEpochRequest end
        && end.leaderEndpoints().isEmpty()
        && end.topics().stream()
            .flatMap(topic -> topic.partitions().stream())
            .filter(
                it ->
                    it.leaderEpoch() > known.epoch()
                        || (it.leaderEpoch() == known.epoch() && known.leaderId().isEmpty()))
            .anyMatch(it -> client().voterNode(it.leaderId(), listener()).isEmpty());
  }

  Optional<InetSocketAddress> leaderAddress() {
    return RaftAccess.leaderAddress(client(), listener());
  }

  /** Does nothing where there is such a snapshot already, or a later one. */
  void writeSnapshot(ClusterImage image, int epoch) {
    Optional<SnapshotWriter<Message>> begun =
        client().createSnapshot(new OffsetAndEpoch(image.offset() + 1, epoch), time.milliseconds());
    if (begun.isPresent()) {
      try (SnapshotWriter<Message> writer = begun.get()) {
        List<Message> records = new ArrayList<>();
        image.forEachRecord(records::add);
        inBatches(records).forEach(writer::append);
        writer.freeze();
      }
    }
  }

  CompletionStage<Void> shutDown() {
    return client().shutdown(SHUTDOWN_MS);
  }

  @Override
  public void abandon() {
    if (log != null) {
      log.abandon();
    }
  }

  void close() {
    client().close();
    Objects.requireNonNull(log).close();
  }
}
