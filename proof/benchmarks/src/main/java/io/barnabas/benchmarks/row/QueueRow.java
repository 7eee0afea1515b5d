package io.barnabas.benchmarks.row;

import io.barnabas.benchmarks.load.LoadGenerator;
import io.barnabas.benchmarks.load.ShareWorkload;
import io.barnabas.benchmarks.report.Metric;
import io.barnabas.benchmarks.wire.AdminConnection;
import io.barnabas.benchmarks.wire.ShareCalls;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * Measures share groups of 1, 16 and 200 consumers that consume a backlog. If a group nears the log
 * end within the measurement window, a new group takes over; the switch is not timed.
 */
final class QueueRow implements Row {
  private static final String TOPIC = "queue";
  private static final int PARTITIONS = 6;
  private static final long BACKLOG_BYTES = 600_000_000;
  private static final int FIRST_RECORDS = 3;
  private static final long LIMIT_NS = TimeUnit.MINUTES.toNanos(1);

  private int groups;

  private record Work(long records, long nanos) {}

  @Override
  public String name() {
    return "queue";
  }

  @Override
  public void measure(Session session) throws IOException {
    Filling.Filled backlog =
        new Filling(TOPIC, PARTITIONS, BACKLOG_BYTES).into(session.broker(), session.data());
    session.record(Metric.QUEUE_1, recordsPerSecond(session, backlog, 1));
    session.record(Metric.QUEUE_16, recordsPerSecond(session, backlog, 16));
    session.record(Metric.QUEUE_200, recordsPerSecond(session, backlog, 200));
    // The first run loads the client's classes and is not recorded.
    secondsToFirstRecord(session);
    for (int i = 0; i < FIRST_RECORDS; i++) {
      session.record(Metric.QUEUE_FIRST, secondsToFirstRecord(session));
    }
  }

  private double recordsPerSecond(Session session, Filling.Filled backlog, int consumers)
      throws IOException {
    work(session, backlog, consumers, session.windows().warmUp());
    Work measured = work(session, backlog, consumers, session.windows().measured());
    return measured.records() / (measured.nanos() / 1e9);
  }

  private Work work(Session session, Filling.Filled backlog, int consumers, Duration window)
      throws IOException {
    long records = 0;
    long nanos = 0;
    while (nanos < window.toNanos()) {
      Work pass = pass(session, backlog, consumers, window.toNanos() - nanos);
      records += pass.records();
      nanos += pass.nanos();
    }
    return new Work(records, nanos);
  }

  /**
   * Consumes with a new group. Stops before the partitions with the most consumers are drained,
   * which would leave those consumers idle.
   */
  private Work pass(Session session, Filling.Filled backlog, int consumers, long maxNs)
      throws IOException {
    try (AdminConnection admin = session.admin();
        LoadGenerator generator = session.generator()) {
      ShareCalls calls = newGroup(admin);
      calls.initialize(admin, TOPIC, PARTITIONS);
      List<ShareWorkload> members = new ArrayList<>();
      for (int i = 0; i < consumers; i++) {
        members.add(new ShareWorkload(calls, i, backlog.topicId(), partitionsOf(i, consumers)));
        generator.connect(members.getLast(), 1);
      }
      LongSupplier accepted = () -> members.stream().mapToLong(ShareWorkload::accepted).sum();
      generator.run(LIMIT_NS, () -> accepted.getAsLong() > 0);
      long before = accepted.getAsLong();
      if (before == 0) {
        throw new IllegalStateException(calls.group() + " gets no record");
      }
      long startNs = System.nanoTime();
      generator.run(maxNs, () -> accepted.getAsLong() > backlog.records() * 3 / 4);
      Work work = new Work(accepted.getAsLong() - before, System.nanoTime() - startNs);
      generator.drain();
      return work;
    }
  }

  /** Spreads the partitions evenly over the members, as the broker's assignor does. */
  private static List<Integer> partitionsOf(int member, int consumers) {
    int sharers = Math.min(consumers, PARTITIONS);
    return IntStream.range(0, PARTITIONS)
        .filter(it -> it % sharers == member % sharers)
        .boxed()
        .toList();
  }

  private ShareCalls newGroup(AdminConnection admin) throws IOException {
    ShareCalls calls = new ShareCalls("queue-" + groups++);
    calls.startAtEarliest(admin);
    return calls;
  }

  private double secondsToFirstRecord(Session session) throws IOException {
    Map<String, Object> configs;
    try (AdminConnection admin = session.admin()) {
      configs =
          Map.of(
              "bootstrap.servers",
              "localhost:" + session.broker().address().getPort(),
              "group.id",
              newGroup(admin).group());
    }
    try (var consumer =
        new KafkaShareConsumer<>(
            configs, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      long startNs = System.nanoTime();
      consumer.subscribe(List.of(TOPIC));
      if (consumer.poll(Duration.ofNanos(LIMIT_NS)).isEmpty()) {
        throw new IllegalStateException("A new share consumer gets no record");
      }
      return (System.nanoTime() - startNs) / 1e9;
    }
  }
}
