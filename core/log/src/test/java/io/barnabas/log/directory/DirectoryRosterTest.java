package io.barnabas.log.directory;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogFixture;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

class DirectoryRosterTest {
  private static final Path FILE = LogFixture.DATA.resolve(DirectoryRoster.FILE_NAME);

  private final Volume volume = new LogFixture(1).volume;
  private final DirectoryRoster roster = new DirectoryRoster();

  @Test
  void aFileWithAnyBitFlippedOrAnyEndLostNamesNothingUntilItIsWrittenAgain() throws IOException {
    roster.paths().put(new Uuid(1, 2), "/mnt/größer/#crc32c=0");
    roster.mounts().put(new Uuid(1, 2), "/mnt");
    roster.givenUp().add(new Uuid(3, 4));
    volume.createDirectories(LogFixture.DATA);
    roster.write(volume, LogFixture.DATA);
    byte[] good = new byte[volume.readFully(FILE).remaining()];
    volume.readFully(FILE).get(good);

    for (int at = 0; at < good.length; at++) {
      assertIgnoredAndReplaced(ByteBuffer.wrap(good, 0, at));
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        byte flipped = (byte) (good[at] ^ (1 << bit));
        assertIgnoredAndReplaced(ByteBuffer.wrap(good.clone()).put(at, flipped));
      }
    }
  }

  private void assertIgnoredAndReplaced(ByteBuffer corrupt) throws IOException {
    volume.replace(FILE, corrupt);
    assertThat(DirectoryRoster.read(volume, LogFixture.DATA)).isEqualTo(new DirectoryRoster());
    roster.write(volume, LogFixture.DATA);
    assertThat(DirectoryRoster.read(volume, LogFixture.DATA)).isEqualTo(roster);
  }

  @Test
  void theDummyMountOfAnEarlierReleaseNamesNoDirectory() throws IOException {
    Uuid id = new Uuid(1, 2);
    String lines = id + " at /mnt/a\n" + id + " closed\n_____________________w on shutdown\n";
    CRC32C crc = new CRC32C();
    crc.update(lines.getBytes(UTF_8));
    volume.createDirectories(LogFixture.DATA);
    volume.replace(FILE, UTF_8.encode(lines + "#crc32c=" + crc.getValue() + "\n"));

    roster.paths().put(id, "/mnt/a");
    roster.closed().add(id);
    assertThat(DirectoryRoster.read(volume, LogFixture.DATA)).isEqualTo(roster);
  }
}
