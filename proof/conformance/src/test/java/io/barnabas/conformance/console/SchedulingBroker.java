package io.barnabas.conformance.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.group.Eventually;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Base class with what the tests of scheduled messages share. */
abstract class SchedulingBroker extends BrowsedBroker {
  KafkaProducer<String, String> producer(Map<String, ?> more) {
    return new KafkaProducer<>(client(more), new StringSerializer(), new StringSerializer());
  }

  void create(String topic, int partitions, Map<String, String> configs) throws Exception {
    admin
        .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
        .all()
        .get();
  }

  /** Creates a target, and its schedule topic with the suffix "-later". */
  void createPair(String target, int partitions) throws Exception {
    create(target, partitions, Map.of());
    create(target + "-later", partitions, Map.of("schedule.target", target));
  }

  void configure(String topic, String name, String value) throws Exception {
    admin
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, topic),
                List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
        .all()
        .get();
  }

  /** The headers are written as "delay=1s id=7". */
  static ProducerRecord<String, String> later(
      String target, String key, String value, String headers) {
    var record = new ProducerRecord<>(target + "-later", key, value);
    Stream.of(headers.split(" "))
        .map(it -> it.split("=", 2))
        .forEach(it -> record.headers().add("schedule-" + it[0], it[1].getBytes(UTF_8)));
    return record;
  }

  List<ConsumerRecord<String, String>> read(String topic, int count) {
    List<ConsumerRecord<String, String>> read = new ArrayList<>();
    try (var consumer =
        new KafkaConsumer<>(
            client(Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 20)),
            new StringDeserializer(),
            new StringDeserializer())) {
      consumer.assign(
          consumer.partitionsFor(topic).stream()
              .map(it -> new TopicPartition(topic, it.partition()))
              .toList());
      Eventually.holds(
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(read::add);
            return read.size() >= count;
          },
          () -> read);
    }
    return read;
  }

  String post(String topic, String records) throws Exception {
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(
              HttpRequest.newBuilder(
                      URI.create("http://localhost:" + proxyPort + "/topics/" + topic))
                  .header("Content-Type", "application/vnd.kafka.json.v2+json")
                  .POST(
                      HttpRequest.BodyPublishers.ofString(
                          ("{'records':[" + records + "]}").replace('\'', '"')))
                  .build(),
              HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  void kcat(String input, String arguments) throws Exception {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v kcat")).exitCode() == 0,
        "kcat is not installed");
    Command run =
        Command.run(
            input,
            List.of(
                ("kcat -P -K: -b " + broker.broker().bootstrapServers() + " " + arguments)
                    .split(" ")));
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  void awaitPending(String target, int count) throws Exception {
    logIn("root");
    open("/topics/" + target + "-later");
    browser.see("Pending: " + count + " ");
  }
}
