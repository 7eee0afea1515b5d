package io.barnabas.network;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.environment.Exchange;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Timers.Timer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Many shards on the real scheduler, sockets and timers. */
class SharedWorkersTest {
  private static final int SHARDS = 15;
  private static final Duration PATIENCE = Duration.ofMinutes(1);

  private final TestNetwork network =
      TestNetwork.open(
          SHARDS,
          ProcessLimits.defaults(),
          ConnectionLimits.defaults(),
          SocketOptions.defaults(),
          _ -> TestNetwork.handler(this::echoByNextShard));
  private final List<NettyShard> shards = network.shards().all();
  private final CompletableFuture<Void> released = new CompletableFuture<>();

  @AfterEach
  void end() {
    released.complete(null);
    network.close();
  }

  private void echoByNextShard(Exchange exchange) {
    Shard own = exchange.connection().shard();
    shards
        .get((own.index() + 1) % SHARDS)
        .execute(() -> own.executeWhenQuiet(() -> TestNetwork.echo(exchange)));
  }

  private void block(Shard shard) {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    shard.execute(
        () -> {
          begun.complete(null);
          released.join();
        });
    assertThat(begun).succeedsWithin(PATIENCE);
  }

  @Test
  void aBlockedWorkerStrandsNothingThatItHasQueued() {
    CompletableFuture<Void> task = new CompletableFuture<>();
    CompletableFuture<Void> quiet = new CompletableFuture<>();
    shards
        .get(1)
        .execute(
            () -> {
              shards.get(2).execute(() -> task.complete(null));
              shards.get(3).executeWhenQuiet(() -> quiet.complete(null));
              released.join();
            });
    assertThat(CompletableFuture.allOf(task, quiet)).succeedsWithin(PATIENCE);
  }

  @Test
  void socketsAndTimersAreServedWhileOtherShardsAreBlocked() throws Exception {
    shards.subList(10, SHARDS).forEach(this::block);
    CompletableFuture<Void> timer = new CompletableFuture<>();
    Shard free = shards.get(4);
    free.execute(
        () -> {
          Timer _ = free.timers().schedule(20, () -> timer.complete(null));
        });
    assertThat(timer).succeedsWithin(PATIENCE);
    try (TestClient client = network.connect()) {
      client.send(TestClient.numberFrame(7));
      assertThat(client.receiveNumber()).isEqualTo(7);
    }
  }

  @Test
  void allShardsCanRunAtOnce() {
    shards.forEach(this::block);
    assertThat(released).isNotDone();
  }

  @Test
  void shardsThatAlwaysHaveWorkStillServeTheirSockets() throws Exception {
    AtomicBoolean goesOn = new AtomicBoolean(true);
    shards.forEach(shard -> spin(shard, goesOn));
    try (TestClient client = network.connect()) {
      client.send(TestClient.numberFrame(7));
      assertThat(client.receiveNumber()).isEqualTo(7);
    } finally {
      goesOn.set(false);
    }
  }

  private static void spin(Shard shard, AtomicBoolean goesOn) {
    if (goesOn.get()) {
      shard.execute(() -> spin(shard, goesOn));
    }
  }

  @Test
  void postedTasksRunOnceTheirShardsAreWoken() throws InterruptedException {
    CountDownLatch ran = new CountDownLatch(SHARDS);
    shards.forEach(shard -> shard.post(ran::countDown));
    shards.forEach(Shard::wake);
    assertThat(ran.await(1, MINUTES)).isTrue();
  }

  /**
   * Under light load only a stall adds a worker. The bound is loose because a busy machine may
   * cause a few stalls.
   */
  @Test
  void lightWorkOfAllShardsStaysOnFewThreads() {
    assumeTrue(SocketIo.best() == SocketIo.EPOLL, "without epoll each shard has its own thread");
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    for (Shard shard : shards) {
      CompletableFuture.runAsync(() -> threads.add(Thread.currentThread()), shard).join();
    }
    assertThat(threads).hasSizeLessThan(SHARDS);
  }

  @Test
  void closingEndsTheThreads() {
    Set<Thread> threads = ConcurrentHashMap.newKeySet();
    try (NettyShards others = TestNetwork.shards(4)) {
      others.all().forEach(it -> it.execute(() -> threads.add(Thread.currentThread())));
    }
    assertThat(threads).isNotEmpty();
    TestNetwork.await(() -> threads.stream().noneMatch(Thread::isAlive));
  }

  /**
   * Deliberately uses non-volatile fields: a turn must see what the shard's previous turn wrote on
   * another thread.
   */
  private static final class Receiver {
    private final Shard shard;
    private final int[] lastBySender = new int[SHARDS];
    private final AtomicInteger inside = new AtomicInteger();
    private final List<String> faults;

    Receiver(Shard shard, List<String> faults) {
      this.shard = shard;
      this.faults = faults;
    }

    void receive(int sender, int number) {
      if (inside.incrementAndGet() > 1 || !shard.isCurrent()) {
        faults.add("Two tasks of shard " + shard.index() + " have overlapped");
      }
      if (number != ++lastBySender[sender]) {
        faults.add("Shard " + shard.index() + " got " + number + " out of order from " + sender);
      }
      inside.decrementAndGet();
    }
  }

  /**
   * Rounds start with both idle and busy shards. Each round waits for its messages, so a lost
   * wake-up blocks the test.
   */
  @Tag("slow")
  @Test
  void messagesKeepTheirOrderAndNoWakeUpIsLost() throws Exception {
    List<String> faults = new CopyOnWriteArrayList<>();
    List<Receiver> receivers = shards.stream().map(it -> new Receiver(it, faults)).toList();
    int[][] sent = new int[SHARDS][SHARDS];
    try (ExecutorService callers = Executors.newCachedThreadPool()) {
      List<Future<?>> all = new ArrayList<>();
      for (int caller = 0; caller < 3; caller++) {
        int offset = caller;
        all.add(callers.submit(() -> sendRounds(offset, receivers, sent)));
      }
      all.add(callers.submit(this::echoRounds));
      for (Future<?> caller : all) {
        caller.get();
      }
    }
    assertThat(faults).isEmpty();
  }

  private Void sendRounds(int offset, List<Receiver> receivers, int[][] sent) throws Exception {
    for (int round = 0; round < 6_000; round++) {
      int from = (round * 7 + offset) % SHARDS;
      int messages = round % 500 == 0 ? 50_000 : 1 + round % SHARDS;
      CountDownLatch arrived = new CountDownLatch(messages);
      Runnable fanOut =
          () -> {
            for (int i = 0; i < messages; i++) {
              Receiver to = receivers.get(i % SHARDS);
              int number = ++sent[from][i % SHARDS];
              to.shard.execute(
                  () -> {
                    to.receive(from, number);
                    arrived.countDown();
                  });
            }
          };
      Shard sender = shards.get(from);
      switch (round % 3) {
        case 0 -> sender.execute(fanOut);
        case 1 -> sender.executeWhenQuiet(fanOut);
        default -> sender.execute(() -> sender.timers().schedule(0, fanOut));
      }
      assertThat(arrived.await(1, MINUTES)).as("round %d", round).isTrue();
    }
    return null;
  }

  private Void echoRounds() throws Exception {
    try (TestClient client = network.connect()) {
      for (int round = 0; round < 6_000; round++) {
        client.send(TestClient.numberFrame(round));
        assertThat(client.receiveNumber()).isEqualTo(round);
      }
    }
    return null;
  }
}
