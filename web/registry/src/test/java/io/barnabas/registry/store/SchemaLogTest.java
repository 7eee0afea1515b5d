package io.barnabas.registry.store;

import static io.barnabas.registry.RegistryNode.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigChange;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.OutboundConnection;
import io.barnabas.environment.OutboundConnection.AnswerHandler;
import io.barnabas.environment.OutboundConnection.LentFrame;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatches;
import io.barnabas.registry.RegistryNode;
import io.barnabas.registry.store.SchemaRecord.Noop;
import io.barnabas.registry.store.SchemaRecord.VersionTombstone;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests several writers on one broker, with pauses and lost messages at the worst moments. */
class SchemaLogTest {
  private static RegistryNode node;

  private final List<Cluster> clients = new ArrayList<>();

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of("log.cleaner.backoff.ms", "20"));
  }

  @AfterEach
  void deleteTopic() {
    clients.forEach(Cluster::close);
    new TopicAdmin(node.cluster()).delete(List.of("_schemas"));
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  private SchemaLog open() {
    clients.add(node.connect());
    return new SchemaLog(
        clients.getLast(), DEFAULTS, DEFAULTS.ownMemory(), _ -> 0, () -> 0, () -> 0);
  }

  private static Change<Integer> nextId(RegistryState state, String subject) {
    SchemaText text = new SchemaText(SchemaType.AVRO, "\"int\"", List.of());
    int id = state.highestId() + 1;
    SchemaContent content = new SchemaContent(text, "", "");
    return new Change<>(
        List.of(new StoredVersion(subject, 1, id, content.guid(), content, false, true, "")), id);
  }

  private static int add(SchemaLog log, String subject) {
    return patiently(() -> log.write(state -> nextId(state, subject)));
  }

  /** Retries on UNAVAILABLE, which a stalled test machine can briefly cause. */
  private static <R> R patiently(Supplier<R> call) {
    AtomicReference<R> result = new AtomicReference<>();
    RegistryNode.await(
        () -> {
          try {
            result.set(call.get());
            return true;
          } catch (RegistryException e) {
            assertThat(e.error()).as(e.getMessage()).isEqualTo(RegistryError.UNAVAILABLE);
            return false;
          }
        });
    return result.get();
  }

  /** The topic's raw batches, as any consumer would see them. */
  private static List<RecordBatch> batches() {
    SchemasPartition partition = new SchemasPartition(node.cluster());
    List<RecordBatch> batches = new ArrayList<>();
    var data = partition.fetch(partition.locate().orElseThrow(), 0, -1).orElseThrow();
    RecordBatches.whole(data.records().bytes()).forEach(batches::add);
    return batches;
  }

  /**
   * The leader treats the stale write as a duplicate if its sequence is among the last five
   * batches, and as out of order otherwise.
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 7})
  void aWriterThatPausesAfterDecidingDecidesAgain(int writesMeanwhile) {
    SchemaLog paused = open();
    SchemaLog other = open();
    AtomicBoolean hasPaused = new AtomicBoolean();

    int id =
        patiently(
            () ->
                paused.write(
                    state -> {
                      Change<Integer> change = nextId(state, "paused");
                      if (!hasPaused.getAndSet(true)) {
                        IntStream.range(0, writesMeanwhile).forEach(i -> add(other, "other" + i));
                      }
                      return change;
                    }));

    assertThat(id).isEqualTo(writesMeanwhile + 1);
    assertThat(batches()).hasSize(writesMeanwhile + 1);
  }

  @Test
  void concurrentWritersLeaveOnlyWinnersInTheLog() {
    List<SchemaLog> logs = List.of(open(), open(), open());
    List<CompletableFuture<Integer>> ids =
        IntStream.range(0, 60)
            .mapToObj(
                i ->
                    CompletableFuture.supplyAsync(
                        () -> add(logs.get(i % 3), "s" + i), Thread::startVirtualThread))
            .toList();

    assertThat(ids.stream().map(CompletableFuture::join).sorted())
        .isEqualTo(IntStream.rangeClosed(1, 60).boxed().toList());
    assertThat(batches()).hasSize(60);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aWriteWhoseRequestOrResponseIsLostHappensOnce(boolean isRequestLost) {
    Cluster inner = node.connect();
    AtomicInteger losses = new AtomicInteger(2);
    Transport lossy = new LossyTransport(inner.loop().transport(), isRequestLost, losses);
    clients.add(
        new Cluster(inner.config(), new ClientLoop(inner.loop().shard(), lossy, inner::close)));
    SchemaLog log =
        new SchemaLog(clients.getLast(), DEFAULTS, DEFAULTS.ownMemory(), _ -> 0, () -> 0, () -> 0);

    assertThat(List.of(add(log, "a"), add(log, "b"))).containsExactly(1, 2);
    assertThat(losses.get()).isNotPositive();
    assertThat(batches()).hasSize(2);
  }

  @Test
  void aReaderThatCompactionHasOvertakenLoadsAgain() {
    SchemaLog behind = open();
    SchemaLog other = open();
    add(behind, "gone");
    new ConfigAdmin(node.cluster())
        .alter(
            ConfigResource.topic("_schemas"),
            List.of(
                ConfigChange.set("segment.ms", "1"),
                ConfigChange.set("delete.retention.ms", "0"),
                ConfigChange.set("min.cleanable.dirty.ratio", "0")));
    patiently(() -> other.write(_ -> new Change<>(List.of(new VersionTombstone("gone", 1)), 0)));
    RegistryNode.await(
        () -> {
          patiently(() -> other.write(_ -> new Change<>(List.of(new Noop()), 0)));
          return batches().stream().noneMatch(batch -> batch.baseOffset() <= 1);
        });

    assertThat(patiently(behind::current).versions("gone")).isEmpty();
    assertThat(add(behind, "next")).isEqualTo(2);
  }

  /** Closes the connection instead of delivering a Produce request or its response. */
  private record LossyTransport(Transport inner, boolean isRequestLost, AtomicInteger losses)
      implements Transport {
    @Override
    public CompletionStage<Listening> listen(InetSocketAddress address, ConnectionAcceptor other) {
      return inner.listen(address, other);
    }

    @Override
    public OutboundConnection connect(
        Shard shard, InetSocketAddress address, AnswerHandler handler) {
      class Lossy implements OutboundConnection, AnswerHandler {
        private final OutboundConnection connection = inner.connect(shard, address, this);
        private boolean isDoomed;

        @Override
        public void send(Outbound frame) {
          ByteBuffer bytes = ((Outbound.Bytes) frame.pieces().getFirst()).buffer();
          isDoomed = bytes.getShort(bytes.position()) == 0 && losses.getAndDecrement() > 0;
          if (isDoomed && isRequestLost) {
            shard.execute(this::lose);
          } else {
            connection.send(frame);
          }
        }

        @Override
        public void onAnswer(LentFrame frame) {
          if (isDoomed) {
            frame.release().run();
            lose();
          } else {
            handler.onAnswer(frame);
          }
        }

        private void lose() {
          close();
          onClosed(new IOException("lost by the test"));
        }

        @Override
        public void close() {
          connection.close();
        }

        @Override
        public void onClosed(IOException reason) {
          handler.onClosed(reason);
        }
      }
      return new Lossy();
    }
  }

  @Test
  void anotherRegistryThatStillWritesIsReported() {
    String[] foreign = {"{'keytype':'NOOP','magic':0}", null};
    open().current();
    node.produce(0, foreign);
    clients.add(node.connect());
    StoreConfig config = new StoreConfig(true, 3, 512 << 20);
    SchemaLog log =
        new SchemaLog(clients.getLast(), config, config.ownMemory(), _ -> 0, () -> 0, () -> 0);
    log.maintain();

    node.produce(0, foreign);
    assertThatThrownBy(log::maintain).hasMessageContaining("Another registry");
    assertThat(log.<Integer>write(state -> nextId(state, "s"))).isOne();
  }
}
