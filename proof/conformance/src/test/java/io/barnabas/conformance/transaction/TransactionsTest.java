package io.barnabas.conformance.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Committed;
import io.barnabas.conformance.client.FailedOperationException;
import io.barnabas.conformance.client.ForReleases;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialTransactions;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Release;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.group.Eventually;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedBroker.class)
class TransactionsTest {
  private static List<Outgoing> records(String topic, String name) {
    return IntStream.range(0, 4).mapToObj(i -> Outgoing.of(topic, i % 2, null, name + i)).toList();
  }

  @ForReleases(since = Release.V0_11)
  void whatIsCommittedIsReadAndWhatIsAbortedIsNot(Release release, Broker broker) {
    Clients clients = new Clients(broker, release);
    String topic = Topics.create(broker, "transactions", 2, Map.of());

    try (OfficialTransactions producer = clients.transactions(Topics.name("payments"))) {
      producer.init();
      producer.begin();
      producer.send(records(topic, "a"));
      producer.commit();
      producer.begin();
      producer.send(records(topic, "b"));
      producer.abort();
      producer.begin();
      producer.send(records(topic, "c"));
      producer.commit();
    }

    assertThat(CommittedRecords.values(clients, topic, 8))
        .containsExactly("a0", "a1", "a2", "a3", "c0", "c1", "c2", "c3");
  }

  @ForReleases(since = Release.V0_11)
  void aNewProducerShutsTheOldOneOut(Release release, Broker broker) {
    Clients clients = new Clients(broker, release);
    String topic = Topics.create(broker, "fenced", 2, Map.of());
    String id = Topics.name("payments");

    try (OfficialTransactions old = clients.transactions(id);
        OfficialTransactions young = clients.transactions(id)) {
      old.init();
      old.begin();
      old.send(records(topic, "old"));
      young.init();
      young.begin();
      young.send(records(topic, "young"));
      assertThat(catchThrowableOfType(FailedOperationException.class, old::commit)).isNotNull();
      young.commit();
    }

    assertThat(CommittedRecords.values(clients, topic, 4))
        .containsExactly("young0", "young1", "young2", "young3");
  }

  @ForReleases(since = Release.V0_11)
  void offsetsCountWithTheTransactionOrNever(Release release, Broker broker) {
    Clients clients = new Clients(broker, release);
    String topic = Topics.create(broker, "offsets", 2, Map.of());
    String group = Topics.name("group");

    try (OfficialTransactions producer = clients.transactions(Topics.name("copier"));
        OfficialConsumer member = clients.member(group)) {
      producer.init();
      producer.begin();
      producer.sendOffsets(group, topic, Map.of(0, 5L, 1, 6L));
      producer.abort();
      assertThat(member.committed(topic, 0, 1)).isEmpty();
      producer.begin();
      producer.send(records(topic, "copied"));
      producer.sendOffsets(group, topic, Map.of(0, 7L));
      producer.commit();
      // The markers follow the response to EndTxn. Only clients with KIP-447 wait for them.
      if (!release.isAtLeast(Release.V2_8)) {
        Eventually.holds(() -> !member.committed(topic, 0, 1).isEmpty(), () -> "no offset");
      }
      assertThat(member.committed(topic, 0, 1)).isEqualTo(Map.of(0, Committed.at(7)));
    }
  }
}
