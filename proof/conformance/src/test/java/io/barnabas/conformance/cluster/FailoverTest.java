package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.PartitionState;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An official client rides through the end of the broker that leads what it writes. */
class FailoverTest {
  private static final String TOPIC = "orders";
  private static final int RECORDS = 200;

  /** So many that each broker coordinates some. */
  private static final List<String> GROUPS =
      IntStream.range(0, 10).mapToObj(i -> "group-" + i).toList();

  @TempDir Path folder;

  private interface End {
    void of(BrokerProcess process) throws IOException;
  }

  private interface Return {
    void of(ThreeBrokers cluster, int broker) throws IOException;
  }

  @Test
  void nothingIsLostWhenALeaderIsKilled() throws IOException {
    nothingIsLostWhenALeaderEnds(BrokerProcess::kill, ThreeBrokers::restart);
  }

  @Test
  @Tag("long")
  void nothingIsLostWhenALeaderStopsInOrder() throws IOException {
    nothingIsLostWhenALeaderEnds(BrokerProcess::stop, ThreeBrokers::restart);
  }

  @Test
  @Tag("long")
  void nothingIsLostWhenALeaderHangsForLongerThanItsSession() throws IOException {
    nothingIsLostWhenALeaderEnds(
        process -> signal("STOP", process),
        (cluster, broker) -> signal("CONT", cluster.process(broker)));
  }

  private static void signal(String name, BrokerProcess process) throws IOException {
    try {
      assertThat(
              new ProcessBuilder("kill", "-" + name, Long.toString(process.pid()))
                  .start()
                  .waitFor())
          .isZero();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException(e);
    }
  }

  private void nothingIsLostWhenALeaderEnds(End end, Return comeBack) throws IOException {
    try (ThreeBrokers cluster = ThreeBrokers.start(folder)) {
      Broker first = cluster.broker(1);
      create(first);
      Broker survivor;
      try (OfficialProducer producer =
          Clients.newest(first).producer("request.timeout.ms", "3000")) {
        producer.send(records(0));
        GROUPS.forEach(group -> commit(first, group));
        // Any broker may answer, and those that have replicated the records know the topic.
        int leader = state(first).leader();
        survivor = cluster.broker(leader == 1 ? 2 : 1);
        end.of(cluster.process(leader));
        producer.send(records(RECORDS));
        assertThat(state(survivor).leader()).isNotEqualTo(leader);
        comeBack.of(cluster, leader);
        Eventually.holds(
            () -> state(survivor).inSync().size() == 3, () -> state(survivor).toString());
        producer.send(records(2 * RECORDS));
      }
      GROUPS.forEach(group -> assertThat(committed(survivor, group)).isEqualTo(RECORDS));
      assertThat(read(survivor)).isEqualTo(values(0, 3 * RECORDS));
    }
  }

  private static void create(Broker broker) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
      admin.createTopic(TOPIC, 1, 3, Map.of("min.insync.replicas", "2"));
    }
  }

  private static PartitionState state(Broker broker) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      return admin.describeTopic(TOPIC).get(0);
    }
  }

  private static void commit(Broker broker, String group) {
    try (OfficialConsumer consumer = Clients.newest(broker).consumer("group.id", group)) {
      consumer.assign(TOPIC, 0);
      consumer.seek(TOPIC, 0, RECORDS);
      consumer.commit();
    }
  }

  private static long committed(Broker broker, String group) {
    try (OfficialConsumer consumer = Clients.newest(broker).consumer("group.id", group)) {
      return consumer.committed(TOPIC, 0).get(0).offset();
    }
  }

  private static List<Outgoing> records(int from) {
    return values(from, from + RECORDS).stream()
        .map(value -> Outgoing.of(TOPIC, 0, null, value))
        .toList();
  }

  private static List<String> values(int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> "order " + i).toList();
  }

  private static List<String> read(Broker broker) {
    List<String> values = new ArrayList<>();
    try (OfficialConsumer consumer = Clients.newest(broker).consumer()) {
      consumer.assign(TOPIC, 0);
      consumer.seekToBeginning(TOPIC, 0);
      long end = consumer.endOffsets(TOPIC, 0).get(0);
      while (consumer.position(TOPIC, 0) < end) {
        consumer.poll(100).stream().map(Incoming::value).forEach(values::add);
      }
    }
    return values;
  }
}
