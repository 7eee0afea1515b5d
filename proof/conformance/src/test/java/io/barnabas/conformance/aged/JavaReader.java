package io.barnabas.conformance.aged;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;

/** Reads logs with Kafka's Java consumer, as a process. {@link Client} describes the interface. */
final class JavaReader {
  private JavaReader() {}

  public static void main(String[] reads) throws IOException {
    for (String read : reads) {
      Thread.ofPlatform().daemon().start(() -> follow(read));
    }
    System.in.transferTo(OutputStream.nullOutputStream());
  }

  private static void follow(String read) {
    String[] parts = read.split("/", -1);
    try (var consumer = open(parts[0], parts[1], parts[2])) {
      while (true) {
        for (var record : consumer.poll(Duration.ofMinutes(1))) {
          System.out.println(read + " " + line(record.offset(), record.key(), record.value()));
        }
      }
    } catch (KafkaException e) {
      System.out.println(read + " error " + e);
    }
  }

  static KafkaConsumer<String, String> open(String server, String topic, String start) {
    var consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", server),
            new StringDeserializer(),
            new StringDeserializer());
    TopicPartition partition = new TopicPartition(topic, 0);
    consumer.assign(List.of(partition));
    if (start.equals("earliest")) {
      consumer.seekToBeginning(List.of(partition));
    } else {
      consumer.seek(partition, Long.parseLong(start));
    }
    return consumer;
  }

  static String line(long offset, @Nullable String key, @Nullable String value) {
    String hexKey = key == null ? "" : HexFormat.of().formatHex(key.getBytes(UTF_8));
    return offset + " " + hexKey + " " + (value == null ? "null" : md5(value));
  }

  private static String md5(String value) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("MD5").digest(value.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
