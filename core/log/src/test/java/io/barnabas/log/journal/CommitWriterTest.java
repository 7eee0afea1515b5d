package io.barnabas.log.journal;

import static io.barnabas.log.journal.JournalFormat.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommitWriterTest {
  private static final long SEQUENCE = 5;
  private static final int FILE_BYTES = 8 << 20;

  private final Volume volume = new NioVolume();
  private final ByteBuffer expected = ByteBuffer.allocate(FILE_BYTES).position(BLOCK_BYTES);
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 8})
  void theBytesAreTheSameHoweverManyThreadsWriteThem(int maxRanges) throws IOException {
    Random random = new Random(maxRanges);
    Path path = folder.resolve("1.journal");
    CommitWriter writer = new CommitWriter(4 * BLOCK_BYTES, maxRanges);
    var header = new JournalFormat.FileHeader(SEQUENCE, 0);
    JournalFile file = JournalFile.begin(volume, path, header, FILE_BYTES, writer.buffer());
    for (int commit = 0; commit < 25; commit++) {
      List<JournalRequest.Write> writes = new ArrayList<>();
      for (int left = 1 + random.nextInt(20); left > 0; left--) {
        writes.add(anyEntry(random));
      }
      writer.write(volume, file, writes);
      expect(writes);
      assertThat(file.endBytes()).isEqualTo(expected.position());
    }
    file.close();

    int end = expected.position();
    byte[] found = Files.readAllBytes(path);
    assertThat(Arrays.mismatch(found, BLOCK_BYTES, end, expected.array(), BLOCK_BYTES, end))
        .isEqualTo(-1);
  }

  private static JournalRequest.Write anyEntry(Random random) {
    var key = new JournalKey(new Uuid(1, 2), "t".repeat(1 + random.nextInt(249)), 0);
    List<ByteBuffer> batches = new ArrayList<>();
    for (int left = random.nextInt(3); left > 0; left--) {
      byte[] bytes = new byte[7 + random.nextInt(1 << random.nextInt(17))];
      random.nextBytes(bytes);
      batches.add(ByteBuffer.wrap(bytes).position(7));
    }
    return JournalFormat.append(key, new JournalSpan(0, 0, 1, 0, 0), batches);
  }

  private void expect(List<JournalRequest.Write> writes) {
    var header = new JournalFormat.CommitHeader(CommitWriter.entryBytes(writes), writes.size());
    JournalFormat.putCommitHeader(expected, SEQUENCE, expected.position(), header);
    for (JournalRequest.Write write : writes) {
      expected.put(write.header().duplicate());
      write.batches().forEach(it -> expected.put(it.duplicate()));
    }
    expected.position((int) JournalFormat.aligned(expected.position()));
  }
}
