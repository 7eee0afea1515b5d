package io.barnabas.log.journal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A target of {@code proof/fuzz/run}: any commit is read or reported as corrupt. */
public class JournalJazzerTest {

  private static final Path DATA = Path.of("/data");
  private static final JournalKey KEY = new JournalKey(new Uuid(1, 2), "topic", 0);
  private static final int BLOCK = JournalFormat.BLOCK_BYTES;

  /** A seed is the total size and the count of a commit's entries, followed by the entries. */
  public static List<ByteBuffer> seeds() {
    ByteBuffer seed = ByteBuffer.allocate(BLOCK).putInt(0).putInt(2);
    ByteBuffer batch = UTF_8.encode("batch");
    seed.put(JournalFormat.append(KEY, new JournalSpan(0, 0, 1, 0, 0), List.of(batch)).header());
    seed.put(batch).put(JournalFormat.cut(KEY, 1).header());
    return List.of(seed.putInt(0, seed.position() - Long.BYTES).flip());
  }

  private static boolean accepts(ByteBuffer input) throws IOException {
    if (input.remaining() < Long.BYTES) {
      return false;
    }
    ByteBuffer file = ByteBuffer.allocate(3 * BLOCK + input.remaining());
    JournalFormat.putFileHeader(file, new JournalFormat.FileHeader(1, 0));
    JournalFormat.putCommitHeader(
        file.position(BLOCK),
        1,
        BLOCK,
        new JournalFormat.CommitHeader(input.getInt(), input.getInt()));
    Volume volume = new SimulatedWorld(1).newVolume(DATA);
    volume.replace(DATA.resolve("1.journal"), file.put(sealed(input.slice())).clear());
    return !new JournalInspection(volume).appendsOf(DATA, KEY).isEmpty();
  }

  /** Recomputes the checksums of the entry headers. */
  private static ByteBuffer sealed(ByteBuffer entries) {
    int at = 0;
    while (at + JournalFormat.ENTRY_HEADER_BYTES <= entries.limit()) {
      int name = at + JournalFormat.ENTRY_HEADER_BYTES;
      int end = Math.min(entries.limit(), name + Short.toUnsignedInt(entries.getShort(name - 2)));
      entries.putInt(at, JournalFormat.crc(entries, at + 4, end));
      at = Math.clamp((long) at + entries.getInt(at + 4), end, entries.limit());
    }
    return entries;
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
