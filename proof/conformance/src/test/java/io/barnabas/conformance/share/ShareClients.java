package io.barnabas.conformance.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Creates Kafka clients for a share group and a topic that have the same name. */
public record ShareClients(String bootstrapServers, String name) {
  /** Chooses how a member acknowledges a record. */
  public interface Handler extends Function<ConsumerRecord<String, String>, AcknowledgeType> {}

  /** Sets the group's configs, plus {@code share.auto.offset.reset=earliest}. */
  public void configure(Admin admin, Map<String, String> configs) throws Exception {
    Map<String, String> all = new HashMap<>(configs);
    all.put("share.auto.offset.reset", "earliest");
    List<AlterConfigOp> changes =
        all.entrySet().stream()
            .map(
                it ->
                    new AlterConfigOp(
                        new ConfigEntry(it.getKey(), it.getValue()), AlterConfigOp.OpType.SET))
            .toList();
    admin
        .incrementalAlterConfigs(
            Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
        .all()
        .get();
  }

  public KafkaProducer<String, String> producer(Map<String, Object> more) {
    Map<String, Object> configs = new HashMap<>(more);
    configs.put("bootstrap.servers", bootstrapServers);
    return new KafkaProducer<>(configs, new StringSerializer(), new StringSerializer());
  }

  /** A subscribed member that acknowledges explicitly. */
  public KafkaShareConsumer<String, String> member(Map<String, Object> more) {
    Map<String, Object> configs =
        new HashMap<>(Map.of("share.acknowledgement.mode", "explicit", "fetch.max.wait.ms", 100));
    configs.putAll(more);
    configs.put("bootstrap.servers", bootstrapServers);
    configs.put("group.id", name);
    var member =
        new KafkaShareConsumer<>(configs, new StringDeserializer(), new StringDeserializer());
    member.subscribe(List.of(name));
    return member;
  }

  /** Handles at least {@code count} deliveries, committing the acknowledgements after each poll. */
  public static List<ConsumerRecord<String, String>> handle(
      KafkaShareConsumer<String, String> member, int count, Handler handler) {
    List<ConsumerRecord<String, String>> seen = new ArrayList<>();
    Eventually.holds(
        () -> {
          for (ConsumerRecord<String, String> record : member.poll(Duration.ofMillis(100))) {
            seen.add(record);
            member.acknowledge(record, handler.apply(record));
          }
          assertThat(member.commitSync().values()).allMatch(Optional::isEmpty);
          return seen.size() >= count;
        },
        () -> seen);
    return seen;
  }
}
