package io.barnabas.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.MalformedFileException;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

/**
 * A target of {@code proof/fuzz/run}: a snapshot is either rejected as malformed or survives a
 * round trip.
 */
public class ProducerSnapshotJazzerTest {

  private static final Path FILE = Path.of("snapshot");

  public static List<ByteBuffer> seeds() {
    ProducerStates states = new ProducerStates();
    for (int i = 0; i < 40; i++) {
      states.update(
          RecordBatch.at(
              new RecordBatchBuilder()
                  .baseOffset(i)
                  .producer(i % 30, (short) 0, i)
                  .transactional()
                  .add(1, null, null)
                  .build(),
              0));
    }
    return List.of(ProducerSnapshot.encode(states));
  }

  private static boolean accepts(ByteBuffer input) throws IOException {
    if (input.limit() >= 6) {
      CRC32C crc = new CRC32C();
      crc.update(input.duplicate().position(6));
      input.putInt(2, (int) crc.getValue());
    }
    ProducerStates states;
    try {
      states = ProducerSnapshot.decode(FILE, input);
    } catch (MalformedFileException e) {
      return false;
    }
    if (!ProducerSnapshot.decode(FILE, ProducerSnapshot.encode(states))
        .activeProducers()
        .equals(states.activeProducers())) {
      throw new AssertionError("The producers have changed");
    }
    return true;
  }

  @Test
  void theSeedsAreAccepted() throws IOException {
    for (ByteBuffer seed : seeds()) {
      assertThat(accepts(seed)).isTrue();
    }
  }

  public static void fuzzerTestOneInput(byte[] input) throws IOException {
    accepts(ByteBuffer.wrap(input));
  }
}
