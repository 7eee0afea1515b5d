package io.barnabas.test;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Client helpers for the tests. */
final class Clients {
  static final Path JAVA_HOME = Path.of(System.getProperty("java.home"));

  private Clients() {}

  /** Sends a record to partition 0 and returns its offset. */
  static long send(String servers, String topic, String value) throws Exception {
    try (var producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", servers), new StringSerializer(), new StringSerializer())) {
      return producer.send(new ProducerRecord<>(topic, 0, "key", value)).get().offset();
    }
  }

  static String get(String url) throws IOException, InterruptedException {
    return call(HttpRequest.newBuilder(URI.create(url)));
  }

  static String post(String url, String json) throws IOException, InterruptedException {
    return call(
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  private static String call(HttpRequest.Builder request) throws IOException, InterruptedException {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.ofString()).body();
    }
  }

  /** Prepares a child JVM that uses {@code temp} as its temporary directory. */
  static ProcessBuilder jvm(Path temp, String... words) {
    List<String> command = new ArrayList<>();
    command.add(JAVA_HOME.resolve("bin/java").toString());
    command.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-ea"));
    command.add("-Djava.io.tmpdir=" + temp);
    command.add(
        "-Dbarnabas.test.ports=" + System.getProperty("barnabas.test.ports", "10000-31999"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(words));
    return new ProcessBuilder(command).redirectErrorStream(true);
  }
}
