import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Orders, a debounce and a retry loop in Kafka Streams. ScheduleApplicationsTest describes them.
 */
public class Shop extends ContextualProcessor<String, String, String, String> {
  private static final CountDownLatch DELIVERED = new CountDownLatch(14);

  @Override
  public void process(Record<String, String> record) {
    if (record.value().equals("open")) {
      open(record);
      return;
    }
    for (int copy = 0; copy < 2 && record.value().matches("xx?"); copy++) {
      send(record.withValue(record.value() + "x"), "delay", "1s");
    }
    DELIVERED.countDown();
  }

  private void open(Record<String, String> record) {
    for (int order = 0; order < 12; order++) {
      send(
          record.withKey("order-" + order).withValue("expired"),
          "delay",
          Duration.ofSeconds(order % 2 == 0 ? 3600 : 1),
          "id",
          "expiry");
    }
    for (int order = 0; order < 12; order += 2) {
      send(record.withKey("order-" + order), "cancel", "expiry");
    }
    for (int left = 2; left >= 0; left--) {
      send(record.withKey("draft").withValue("" + left), "delay", left + "h", "id", "save");
    }
    send(record.withKey("job").withValue("x"), "at", Instant.now(), "id", "retry");
  }

  private void send(Record<String, String> record, Object... headers) {
    for (int i = 0; i < headers.length; i += 2) {
      record.headers().add("schedule-" + headers[i], headers[i + 1].toString().getBytes(UTF_8));
    }
    context().forward(record);
  }

  public static void main(String[] arguments) throws InterruptedException {
    String topic = arguments[1];
    Properties settings = new Properties();
    settings.put("bootstrap.servers", arguments[0]);
    settings.put("application.id", topic);
    settings.put("processing.guarantee", topic);
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    StreamsBuilder builder = new StreamsBuilder();
    builder.<String, String>stream(List.of("opening", topic))
        .process(Shop::new)
        .to(topic + "-later");
    try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
      streams.start();
      DELIVERED.await();
    }
  }
}
