package io.barnabas.conformance.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Committed;
import io.barnabas.conformance.client.OfficialAdmin;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialTransactions;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import io.barnabas.conformance.transaction.CommittedRecords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Official clients copy in transactions that several brokers take part in. */
@Tag("long")
class ClusterTransactionsTest {
  /** So many that the coordinator, the group's and the leaders are apart in some. */
  private static final int COPIERS = 4;

  @TempDir Path folder;

  @Test
  void recordsAndOffsetsCountTogether() throws IOException {
    try (ThreeBrokers cluster = ThreeBrokers.start(folder)) {
      Broker broker = cluster.broker(1);
      awaitAll(broker);
      String topic = Topics.create(broker, "copies", 2, Map.of());
      List<String> copied = new ArrayList<>();
      // The older one names its partitions to the coordinator; the newer one leaves that to us.
      for (Release release : List.of(Release.V2_8, Release.V4_4)) {
        for (int i = 0; i < COPIERS; i++) {
          String name = release + " " + i;
          copy(new Clients(broker, release), topic, name);
          copied.addAll(List.of(name + " to 0", name + " to 1"));
        }
      }
      assertThat(CommittedRecords.values(Clients.newest(broker), topic, copied.size()))
          .containsExactlyElementsOf(copied);
    }
  }

  private static void awaitAll(Broker broker) {
    try (OfficialAdmin admin = Clients.newest(broker).admin()) {
      Eventually.holds(() -> admin.brokerAddresses().size() == 3, () -> "brokers");
    }
  }

  private static void copy(Clients clients, String topic, String name) {
    String group = Topics.name("group");
    try (OfficialTransactions producer = clients.transactions(Topics.name("copier"));
        OfficialConsumer member = clients.member(group)) {
      producer.init();
      producer.begin();
      producer.send(records(topic, "aborted"));
      producer.sendOffsets(group, topic, Map.of(0, 5L));
      producer.abort();
      producer.begin();
      producer.send(records(topic, name));
      producer.sendOffsets(group, topic, Map.of(0, 7L));
      producer.commit();
      assertThat(member.committed(topic, 0)).isEqualTo(Map.of(0, Committed.at(7)));
    }
  }

  private static List<Outgoing> records(String topic, String name) {
    return List.of(
        Outgoing.of(topic, 0, null, name + " to 0"), Outgoing.of(topic, 1, null, name + " to 1"));
  }
}
