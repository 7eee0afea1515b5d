package io.barnabas.conformance.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientException;
import io.barnabas.client.Deletions;
import io.barnabas.client.Handler;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.share.ShareClients;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the client library's {@code queue} method. */
@Timeout(300)
class LibraryQueueTest {
  private static final int AT_ONCE = 4;

  @TempDir Path folder;
  private final Queue<Integer> done = new ConcurrentLinkedQueue<>();

  private BrokerSettings settings() {
    return BrokerSettings.in(folder)
        .forGroups()
        .with("share.coordinator.state.topic.num.partitions", "1")
        .with("share.coordinator.state.topic.replication.factor", "1")
        .with("share.coordinator.state.topic.min.isr", "1")
        .with("group.share.min.heartbeat.interval.ms", "200")
        .with("group.share.min.record.lock.duration.ms", "1000");
  }

  @Test
  void eachMessageIsDoneOnceAndAFailedOneIsRetried() throws Exception {
    try (BrokerProcess process = BrokerProcess.start(settings())) {
      worksOff(process.broker().bootstrapServers());
      waitsForItsTopic(process.broker().bootstrapServers());
      receivesDeletions(process.broker().bootstrapServers());
      losesNoJobWithoutSettings(process.broker().bootstrapServers());
    }
  }

  @Test
  @Tag("long")
  void itWorksWithApacheKafka() throws Exception {
    try (BrokerProcess process = KafkaServer.V4_4.start(settings())) {
      worksOff(process.broker().bootstrapServers());
      renewsLocks(process.broker().bootstrapServers());
    }
  }

  @Test
  @Tag("long")
  void itRenewsLocksAndOutlivesItsBroker() throws Exception {
    BrokerSettings settings = settings();
    BrokerProcess process = BrokerProcess.start(settings);
    String servers = process.broker().bootstrapServers();
    try (Barnabas barnabas = Barnabas.connect(servers)) {
      renewsLocks(servers);
      create(servers, "lasting", Map.of());
      var _ = work(barnabas, "lasting", done::add);
      barnabas.send("lasting", null, -1);
      Eventually.holds(() -> done.contains(-1), () -> done);

      process.kill();
      process = BrokerProcess.start(settings);
      barnabas.send("lasting", null, -2);

      Eventually.holds(() -> done.contains(-2), () -> done);
    } finally {
      process.close();
    }
  }

  @Test
  void atLeastOneHandlerIsNeeded() throws IOException {
    try (Barnabas barnabas = Barnabas.connect("localhost:" + Ports.free())) {
      assertThatThrownBy(() -> barnabas.queue("jobs", "jobs", Integer.class, done::add, 0))
          .isInstanceOf(ClientException.class)
          .hasMessageContaining("atOnce");
    }
  }

  private static void create(String servers, String name, Map<String, String> configs)
      throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      admin.createTopics(List.of(new NewTopic(name, 2, (short) 1))).all().get();
      new ShareClients(servers, name).configure(admin, configs);
    }
  }

  private static CompletableFuture<Void> work(
      Barnabas barnabas, String name, Handler<Integer> handler) {
    return CompletableFuture.runAsync(
        () -> barnabas.queue(name, name, Integer.class, handler, AT_ONCE),
        Thread::startVirtualThread);
  }

  private void worksOff(String servers) throws Exception {
    create(servers, "jobs", Map.of());
    List<Integer> all = IntStream.range(0, 40).boxed().toList();
    AtomicBoolean hasFailed = new AtomicBoolean();
    CountDownLatch together = new CountDownLatch(AT_ONCE);
    AtomicInteger running = new AtomicInteger();
    AtomicInteger mostRunning = new AtomicInteger();
    CompletableFuture<Void> worker;
    try (Barnabas barnabas = Barnabas.connect(servers)) {
      all.forEach(number -> barnabas.send("jobs", number, number));
      worker =
          work(
              barnabas,
              "jobs",
              number -> {
                mostRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                together.countDown();
                together.await();
                running.decrementAndGet();
                if (number == 7 && !hasFailed.getAndSet(true)) {
                  throw new IOException("as planned");
                }
                done.add(number);
              });
      Eventually.holds(() -> done.size() >= all.size() || worker.isDone(), () -> done);
    }
    worker.get();
    assertThat(done).containsExactlyInAnyOrderElementsOf(all);
    assertThat(mostRunning).hasValue(AT_ONCE);
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers))) {
      assertThat(
              admin
                  .listShareGroupOffsets(Map.of("jobs", new ListShareGroupOffsetsSpec()))
                  .partitionsToOffsetInfo("jobs")
                  .get()
                  .values())
          .map(it -> it.lag().orElseThrow())
          .containsExactly(0L, 0L);
      assertThat(admin.describeShareGroups(List.of("jobs")).all().get().get("jobs").members())
          .isEmpty();
    }
  }

  /** The jobs precede the first worker, and each fails at first. */
  private static void losesNoJobWithoutSettings(String servers) {
    Set<Integer> failed = ConcurrentHashMap.newKeySet();
    Queue<Integer> handled = new ConcurrentLinkedQueue<>();
    try (Barnabas barnabas = Barnabas.connect(servers)) {
      IntStream.range(0, 10).forEach(number -> barnabas.send("plain", null, number));
      var _ =
          work(
              barnabas,
              "plain",
              number -> {
                if (failed.add(number)) {
                  throw new IOException("as planned");
                }
                handled.add(number);
              });
      Eventually.holds(() -> handled.size() == 10, () -> handled);
    }
  }

  private void receivesDeletions(String servers) throws Exception {
    create(servers, "deletions", Map.of());
    Queue<Long> keys = new ConcurrentLinkedQueue<>();
    try (Barnabas barnabas = Barnabas.connect(servers)) {
      barnabas.send("deletions", 42L, null);
      Deletions<Long> once =
          Deletions.of(
              Long.class,
              key -> {
                keys.add(key);
                barnabas.close();
              });
      barnabas.queue("deletions", "deletions", Integer.class, done::add, once, 1);
    }
    assertThat(keys).containsExactly(42L);
  }

  private void waitsForItsTopic(String servers) throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", servers));
        Barnabas barnabas = Barnabas.connect(servers)) {
      new ShareClients(servers, "late")
          .configure(admin, Map.of("share.heartbeat.interval.ms", "200"));
      CompletableFuture<Void> worker = work(barnabas, "late", done::add);
      GroupAdmin groups = new GroupAdmin(barnabas.cluster());
      Eventually.holds(
          () -> groups.list(List.of(), List.of()).stream().anyMatch(it -> it.id().equals("late")),
          () -> worker);

      barnabas.send("late", null, -1);

      Eventually.holds(() -> done.contains(-1) || worker.isDone(), () -> done);
      assertThat(worker).isNotDone();
      assertThatThrownBy(() -> barnabas.queue("late", " ", Integer.class, done::add, 1))
          .hasMessageContaining("empty");
    }
  }

  /** The handler blocks for two lock durations, during which the record must not be redelivered. */
  private void renewsLocks(String servers) throws Exception {
    create(servers, "slow", Map.of("share.record.lock.duration.ms", "3000"));
    CountDownLatch again = new CountDownLatch(2);
    CompletableFuture<Boolean> wasDeliveredAgain = new CompletableFuture<>();
    try (Barnabas barnabas = Barnabas.connect(servers)) {
      barnabas.send("slow", null, 1);
      var _ =
          work(
              barnabas,
              "slow",
              _ -> {
                again.countDown();
                wasDeliveredAgain.complete(again.await(7, TimeUnit.SECONDS));
              });
      assertThat(wasDeliveredAgain.get()).isFalse();
    }
  }
}
