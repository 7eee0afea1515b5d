package io.barnabas.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;
import io.barnabas.protocol.message.FetchResponse.PartitionData;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.replication.follow.FetchSettings;
import io.barnabas.replication.follow.ShardFetchers;
import io.barnabas.simulated.SimulatedProcess;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Eight partitions on four shards follow broker 2, whose shared session is on shard 2. */
class SharedFetchesTest implements Transport {
  private static final int SHARDS = 4;
  private static final int PARTITIONS = 8;
  private static final int HEAVY_BYTES = 600 << 10;
  private static final Uuid TOPIC = new Uuid(1, 2);

  private final ScriptedCluster cluster = new ScriptedCluster();
  private final SimulatedProcess process =
      cluster.world.start(cluster.world.newVolume(Path.of("/data")), SHARDS);
  private final List<Replica> replicas = new ArrayList<>();
  private final Map<Integer, List<ByteBuffer>> leadersLogs = new HashMap<>();

  /** The leader's open sessions: the offset that each partition was last fetched from. */
  private final List<Map<Integer, Long>> sessions = new ArrayList<>();

  /** The tasks that other shards have sent to shard 1 while it is stalled. */
  private List<Runnable> held;

  @BeforeEach
  void follow() {
    cluster.address = InetSocketAddress.createUnresolved("leader", 1);
    var settings = new FetchSettings(500, 1, 1 << 20, 1 << 20, 5_000);
    List<ShardFetchers> fetchers =
        process.shards().stream()
            .map(
                it ->
                    new ShardFetchers(
                        it.index() == 1 ? stallable(it) : it, this, cluster, settings))
            .toList();
    ShardFetchers.share(fetchers);
    for (int i = 0; i < PARTITIONS; i++) {
      leadersLogs.put(i, new ArrayList<>());
      Shard shard = process.shards().get(i % SHARDS);
      var world =
          new ReplicaWorld(
              shard, cluster, cluster, fetchers.get(i % SHARDS), 10_000, true, CopyLimits.NONE);
      var identity = new LogIdentity(Path.of("/data/t-" + i), new TopicPartition("t", i), TOPIC);
      replicas.add(
          cluster.await(
              Replica.open(world, identity, StartPoint.UNKNOWN, 0, terms(2, 1), cluster)));
    }
    cluster.passMs(1_000);
  }

  private Shard stallable(Shard shard) {
    InvocationHandler calls =
        (proxy, method, arguments) -> {
          if (held != null && method.getName().equals("execute")) {
            held.add((Runnable) arguments[0]);
            return null;
          }
          return method.getName().equals("equals")
              ? System.identityHashCode(proxy) == System.identityHashCode(arguments[0])
              : method.invoke(shard, arguments);
        };
    return (Shard)
        Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {Shard.class}, calls);
  }

  private void stall() {
    held = held == null ? new ArrayList<>() : held;
  }

  private void resume() {
    if (held != null) {
      held.forEach(process.shards().get(1)::execute);
      held = null;
    }
  }

  private static ReplicaTerms terms(int leader, int epoch) {
    var assignment = new Assignment(leader, epoch, epoch, List.of(1, 2), List.of(1, 2));
    return ScriptedCluster.terms(assignment, 1);
  }

  @Override
  public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor acceptor) {
    throw new AssertionError("a follower does not listen");
  }

  @Override
  public OutboundConnection connect(
      Shard shard, InetSocketAddress address, OutboundConnection.AnswerHandler handler) {
    Map<Integer, Long> session = new TreeMap<>();
    sessions.add(session);
    ScriptedSource leader = new ScriptedSource();
    leader.onFetch = request -> respond(session, request);
    OutboundConnection connection = leader.connect(shard, address, handler);
    return new OutboundConnection() {
      @Override
      public void send(Outbound frame) {
        connection.send(frame);
      }

      @Override
      @SuppressWarnings("ReferenceEquality")
      public void close() {
        sessions.removeIf(it -> it == session);
        connection.close();
      }
    };
  }

  private FetchResponse respond(Map<Integer, Long> session, FetchRequest request) {
    request.forgottenTopicsData().forEach(it -> session.keySet().removeAll(it.partitions()));
    for (var topic : request.topics()) {
      topic.partitions().forEach(it -> session.put(it.partition(), it.fetchOffset()));
    }
    List<PartitionData> news = new ArrayList<>();
    session.forEach(
        (partition, offset) -> {
          List<ByteBuffer> log = leadersLogs.get(partition);
          if (offset < log.size()) {
            var records = Outbound.of(log.get(offset.intValue()).duplicate());
            news.add(new PartitionData().partitionIndex(partition).records(records));
          }
        });
    var topic = new FetchResponse.FetchableTopicResponse().topicId(TOPIC).partitions(news);
    return new FetchResponse().sessionId(7).responses(List.of(topic));
  }

  private void append(int partition, int bytes) {
    List<ByteBuffer> log = leadersLogs.get(partition);
    ByteBuffer batch =
        new RecordBatchBuilder()
            .partitionLeaderEpoch(1)
            .add(1_000, null, ByteBuffer.allocate(bytes))
            .build();
    RecordBatch.at(batch, 0).assignOffset(log.size());
    log.add(batch);
  }

  private void flood(int partition) {
    for (int i = 0; i < 3; i++) {
      append(partition, HEAVY_BYTES);
    }
  }

  private List<Set<Integer>> partitionsBySession() {
    return sessions.stream().map(Map::keySet).toList();
  }

  /** Asserts that each partition is in exactly one session, which fetches from the log's end. */
  private void assertCaughtUp() {
    cluster.passMs(5_000);
    for (int i = 0; i < PARTITIONS; i++) {
      int partition = i;
      long end = leadersLogs.get(i).size();
      assertThat(replicas.get(i).log().writtenOffset()).isEqualTo(end);
      assertThat(sessions.stream().filter(it -> it.containsKey(partition)))
          .singleElement()
          .matches(it -> it.get(partition) == end);
    }
  }

  @Test
  void lightTrafficOfAllShardsSharesOneSession() {
    for (int i = 0; i < 3 * PARTITIONS; i++) {
      append(i % PARTITIONS, 1_000);
    }
    assertCaughtUp();
    assertThat(sessions).hasSize(1);
  }

  @Test
  void oneLargeResponseSplitsNoSession() {
    append(1, HEAVY_BYTES);
    append(3, HEAVY_BYTES);
    assertCaughtUp();
    assertThat(sessions).hasSize(1);
  }

  @Test
  void aBusyShardGetsItsOwnSessionAndGivesItUpWhenItIsCalm() {
    flood(1);
    append(1, 10);
    assertCaughtUp();
    assertThat(partitionsBySession()).containsExactly(Set.of(0, 2, 3, 4, 6, 7), Set.of(1, 5));

    cluster.passMs(11_000);
    append(5, 10);
    assertCaughtUp();
    assertThat(sessions).hasSize(1);
  }

  @Test
  void aReturnThatFindsTheSharedSessionBusyDoublesTheWait() {
    for (int waitMs : List.of(10_000, 20_000, 40_000)) {
      flood(1);
      cluster.passMs(waitMs - 1_000);
      assertThat(sessions).hasSize(2);
      cluster.passMs(3_000);
      assertThat(sessions).hasSize(1);
    }
  }

  @Test
  void aShardInASlowTaskDoesNotHoldUpTheOthers() {
    stall();
    append(1, 10);
    for (int i = 0; i < 3; i++) {
      append(3, 10);
    }
    cluster.passMs(1_000);
    assertThat(sessions.getFirst()).containsEntry(3, 3L).doesNotContainKeys(1, 5);

    resume();
    assertCaughtUp();
    assertThat(sessions).hasSize(2);
  }

  @Test
  void theConnectionClosesWithTheLastFollower() {
    for (int i = 0; i < PARTITIONS; i++) {
      assertThat(sessions).hasSize(1);
      replicas.get(i).apply(terms(Assignment.NO_LEADER, 2));
      cluster.passMs(1_000);
      int gone = i;
      assertThat(sessions).noneMatch(it -> it.containsKey(gone));
    }
    assertThat(sessions).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4})
  void nothingIsMissedWhileShardsChangeSessionsAndLeadersComeAndGo(int seed) {
    Random random = new Random(seed);
    int epoch = 1;
    for (int step = 0; step < 300; step++) {
      int partition = random.nextInt(PARTITIONS);
      switch (random.nextInt(60)) {
        case 0 -> cluster.passMs(11_000);
        case 1, 2 -> flood(partition);
        case 3, 4, 5, 6 -> replicas.get(partition).apply(terms(Assignment.NO_LEADER, ++epoch));
        case 7, 8, 9, 10, 11, 12, 13, 14 -> replicas.get(partition).apply(terms(2, ++epoch));
        case 15, 16 -> stall();
        case 17, 18, 19, 20, 21, 22 -> resume();
        default -> append(partition, 100);
      }
      cluster.passMs(random.nextInt(25));
    }
    resume();
    for (Replica replica : replicas) {
      replica.apply(terms(2, ++epoch));
    }
    assertCaughtUp();
  }
}
