package io.barnabas.conformance.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Topics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kafka Streams counts words with {@code exactly_once_v2}, in a process that is killed again and
 * again, as the broker is.
 */
@Tag("long")
class WordCountTest {
  private static final Path JARS = Path.of("target", "kafka-streams", "*");
  private static final Path PROGRAM = Path.of("src", "test", "resources", "streams");
  private static final int SENTENCES = 600;
  private static final int POLL_MS = 100;
  private static final int POLLS = 600;

  @TempDir private Path folder;

  /** By word: the counts that a reader of committed records got, in their order. */
  private final Map<String, List<Integer>> counts = new TreeMap<>();

  private int read;

  @Test
  void eachWordCountsOnceThoughAllAreKilled() throws IOException {
    BrokerSettings settings = BrokerSettings.in(folder.resolve("broker")).forGroups();
    BrokerProcess process = BrokerProcess.start(settings);
    Broker broker = process.broker();
    String sentences = Topics.create(broker, "sentences", 2, Map.of());
    String results = Topics.create(broker, "counts");
    List<String> arguments = List.of(broker.bootstrapServers(), "words", sentences, results);
    try (OfficialProducer producer = Clients.newest(broker).producer();
        OfficialConsumer reader =
            Clients.newest(broker).consumer("isolation.level", "read_committed")) {
      reader.assign(results, 0);
      reader.seekToBeginning(results, 0);
      for (int life = 1; life <= 2; life++) {
        write(producer, sentences);
        Process counter = start(arguments, life);
        try {
          readUntil(reader, read + 1);
        } finally {
          counter.destroyForcibly();
        }
      }
      write(producer, sentences);
      Process counter = start(arguments, 3);
      try {
        readUntil(reader, read + 1);
        process.kill();
        process = BrokerProcess.start(settings);
        readUntil(reader, 3 * 3 * SENTENCES);
      } finally {
        counter.destroyForcibly();
      }
    } finally {
      process.close();
    }
    assertThat(counts).isEqualTo(expected());
  }

  private static void write(OfficialProducer producer, String topic) {
    producer.send(
        IntStream.range(0, SENTENCES)
            .mapToObj(i -> Outgoing.of(topic, i % 2, null, sentence(i)))
            .toList());
  }

  private static String sentence(int i) {
    return "all third" + i % 3 + " seventh" + i % 7;
  }

  private static Map<String, List<Integer>> expected() {
    Map<String, List<Integer>> expected = new TreeMap<>();
    for (int i = 0; i < 3 * SENTENCES; i++) {
      for (String word : sentence(i % SENTENCES).split(" ", -1)) {
        List<Integer> known = expected.computeIfAbsent(word, _ -> new ArrayList<>());
        known.add(known.size() + 1);
      }
    }
    return expected;
  }

  private Process start(List<String> arguments, int life) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx128m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(List.of("-cp", JARS.toString(), PROGRAM.resolve("WordCount.java").toString()));
    command.addAll(arguments);
    command.add(folder.resolve("state" + life).toString());
    return new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("counter" + life).toFile())
        .start();
  }

  private void readUntil(OfficialConsumer reader, int records) throws IOException {
    for (int poll = 0; read < records; poll++) {
      if (poll == POLLS) {
        throw new AssertionError("%d of %d counts\n%s".formatted(read, records, output()));
      }
      for (Incoming record : reader.poll(POLL_MS)) {
        counts
            .computeIfAbsent(String.valueOf(record.key()), _ -> new ArrayList<>())
            .add(Integer.parseInt(String.valueOf(record.value())));
        read++;
      }
    }
  }

  private String output() throws IOException {
    StringBuilder output = new StringBuilder();
    for (int life = 1; life <= 3; life++) {
      Path file = folder.resolve("counter" + life);
      output.append(Files.exists(file) ? Files.readString(file) : "");
    }
    return output.toString();
  }
}
