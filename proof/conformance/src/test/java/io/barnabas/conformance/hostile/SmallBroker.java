package io.barnabas.conformance.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.client.Topics;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.record.CompressionType;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A broker with the memory settings of a 256 MB container. Closing it asserts that it is still
 * healthy.
 */
final class SmallBroker implements AutoCloseable {
  final BrokerProcess process;
  private final String healthy;

  SmallBroker(BrokerSettings settings) throws IOException {
    this(settings, "exec \"$@\"");
  }

  /**
   * Starts the broker through a shell command that gets the JVM's command line as its arguments.
   */
  SmallBroker(BrokerSettings settings, String shell) throws IOException {
    process =
        BrokerProcess.launch(
            List.of("sh", "-c", shell, "sh"),
            new BrokerSettings(
                settings.folder(),
                settings.configs(),
                List.of("-Xmx80m", "-Xmn16m", "-XX:MaxDirectMemorySize=48m"),
                settings.make()));
    process.awaitOutput(Pattern.compile("Memory budget: heap 7\\d MB, direct memory 48 MB"));
    healthy = topic(1);
  }

  Wire connect() throws IOException {
    return Wire.to(process.broker());
  }

  String topic(int partitions) {
    return Topics.create(
        process.broker(), "small", partitions, Map.of("max.message.bytes", "12000000"));
  }

  static ByteBuffer batch(CompressionType compression, int records, byte[] value) {
    RecordBatchBuilder batch = new RecordBatchBuilder(compression, 1);
    for (int i = 0; i < records; i++) {
      batch.add(System.currentTimeMillis(), null, ByteBuffer.wrap(value));
    }
    return batch.build();
  }

  void write(String topic, int times, ByteBuffer batch) throws IOException {
    try (Wire wire = connect()) {
      for (int i = 0; i < times; i++) {
        assertThat(Requests.produced(wire, 9, topic, batch).errorCode()).isZero();
      }
    }
  }

  void assertServes() throws IOException {
    write(healthy, 2, batch(CompressionType.NONE, 1, new byte[900_000]));
    try (Wire wire = connect()) {
      assertThat(Requests.records(Requests.fetched(wire, 11, healthy, 0)).remaining())
          .isGreaterThan(900_000);
    }
  }

  @Override
  public void close() throws IOException {
    try {
      assertThat(
              Stream.concat(process.stdout().stream(), process.stderr().stream())
                  .filter(line -> line.contains("MemoryError") || line.contains(" ERROR "))
                  .limit(3))
          .isEmpty();
      assertServes();
    } finally {
      process.kill();
    }
  }
}
