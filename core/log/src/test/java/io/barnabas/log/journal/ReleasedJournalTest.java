package io.barnabas.log.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** Pins the header that 0.7.0 gives a compacted journal file. The bytes must never change. */
class ReleasedJournalTest {
  @Test
  void theHeaderOfACompactedFileHasItsOwnEnd() {
    String hex = "424e4a46 335cf2b2 0002 0000000000000001 ffffffffffffe000";
    ByteBuffer released = ByteBuffer.wrap(HexFormat.of().parseHex(hex.replace(" ", "")));
    var header = JournalFormat.FileHeader.compacted(1, 8_192);

    ByteBuffer written = ByteBuffer.allocate(JournalFormat.BLOCK_BYTES);
    JournalFormat.putFileHeader(written, header);

    assertThat(written.flip()).isEqualTo(released);
    assertThat(JournalFormat.fileHeader(released)).isEqualTo(header);
    assertThat(header.end(null)).isEqualTo(8_192);
  }
}
