package io.barnabas.benchmarks.endurance;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Reads a topic in a share group. Such a group keeps no order, so records wait here for their
 * predecessors. Only a record whose acknowledgement failed may be delivered again.
 */
final class ShareReader {
  private record Place(int partition, long offset) {}

  private final Deployment cluster;
  private final Ledger ledger;
  private final long[] next = new long[Ledger.PARTITIONS];
  private final Map<Place, String> waiting = new HashMap<>();
  private final Set<Place> unconfirmed = new HashSet<>();

  ShareReader(Deployment cluster, Ledger ledger) throws Exception {
    this.cluster = cluster;
    this.ledger = ledger;
    var group = new ConfigResource(ConfigResource.Type.GROUP, ledger.topic());
    var earliest =
        new AlterConfigOp(
            new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
    cluster.admin().incrementalAlterConfigs(Map.of(group, List.of(earliest))).all().get();
  }

  void session(Workers workers) throws Exception {
    Map<String, Object> configs = cluster.client(Map.of("group.id", ledger.topic()));
    configs.remove("auto.offset.reset");
    try (var consumer =
        new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer())) {
      consumer.subscribe(List.of(ledger.topic()));
      workers.session(() -> poll(consumer));
    }
  }

  private void poll(KafkaShareConsumer<String, String> consumer) {
    var records = consumer.poll(JavaConsumers.POLL);
    records.forEach(it -> accept(new Place(it.partition(), it.offset()), it.value()));
    consumer
        .commitSync()
        .forEach(
            (partition, failure) -> {
              if (failure.isEmpty()) {
                records
                    .records(partition.topicPartition())
                    .forEach(it -> unconfirmed.remove(new Place(it.partition(), it.offset())));
              }
            });
  }

  private void accept(Place place, String value) {
    int partition = place.partition();
    if (place.offset() < next[partition] || waiting.containsKey(place)) {
      Ledger.require(
          unconfirmed.contains(place),
          ledger.topic() + ": " + place + " was delivered again after its acknowledgement");
      return;
    }
    unconfirmed.add(place);
    waiting.put(place, value);
    String due;
    while ((due = waiting.remove(new Place(partition, next[partition]))) != null) {
      ledger.read(partition, next[partition]++, due);
    }
  }
}
