package io.barnabas.conformance.release;

import static org.apache.kafka.clients.consumer.AcknowledgeType.ACCEPT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.apache.kafka.clients.consumer.AcknowledgeType.RELEASE;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.share.ShareClients;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A share group with one unfinished record between finished ones. */
final class KeptShareGroup {
  private static final String NAME = "jobs";
  private static final String UNFINISHED = "released";

  private final KeptCluster cluster;
  private final ShareClients clients;

  KeptShareGroup(KeptCluster cluster) {
    this.cluster = cluster;
    clients = new ShareClients(cluster.bootstrapServers(), NAME);
  }

  void write() throws Exception {
    cluster.createTopic(NAME);
    try (Admin admin = cluster.admin()) {
      clients.configure(admin, Map.of("share.delivery.count.limit", "10"));
    }
    List<String> values = List.of("accepted", UNFINISHED, "rejected", "accepted too");
    cluster.send(NAME, values);
    assertThat(consume(values.size())).map(ConsumerRecord::value).isEqualTo(values);
  }

  /**
   * Checks that only the unfinished record is redelivered, and that its delivery count keeps
   * increasing.
   */
  void writeOnAndCheck(int round) throws Exception {
    cluster.send(NAME, List.of("new"));
    List<ConsumerRecord<String, String>> delivered = consume(2);
    assertThat(delivered).map(ConsumerRecord::value).containsExactly(UNFINISHED, "new");
    assertThat(delivered.getFirst().deliveryCount().orElseThrow()).isGreaterThan((short) round);
  }

  private List<ConsumerRecord<String, String>> consume(int count) {
    try (var member = clients.member(Map.of())) {
      return ShareClients.handle(
          member,
          count,
          record ->
              switch (record.value()) {
                case UNFINISHED -> RELEASE;
                case "rejected" -> REJECT;
                default -> ACCEPT;
              });
    }
  }
}
