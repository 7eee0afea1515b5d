package io.barnabas.log;

import static io.barnabas.log.LogFixture.CONFIG;
import static io.barnabas.log.LogFixture.IDENTITY;
import static io.barnabas.log.LogFixture.batch;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.folder.PartitionMetadata;
import io.barnabas.log.partition.PartitionLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A folder with records but no topic id could be mistaken for the log of a recreated topic. */
class TopicIdFileTest {
  private static final Path FILE = IDENTITY.folder().resolve(PartitionMetadata.FILE_NAME);

  private static void assertDurable(LogFixture fixture) throws IOException {
    assertThat(fixture.volume.isSynced(FILE)).isTrue();
    assertThat(fixture.volume.readFully(FILE))
        .isEqualTo(new PartitionMetadata(IDENTITY.topicId()).encode());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noRecordOutlivesTheTopicIdInAPowerCut(boolean journaled) throws IOException {
    for (int seed = 0; seed < 20; seed++) {
      LogFixture fixture = new LogFixture(seed, journaled);
      fixture.append(fixture.open(CONFIG, StartPoint.UNKNOWN), batch("a"));

      fixture.process.crash();
      fixture.volume.restart();

      if (fixture.volume.exists(IDENTITY.folder())) {
        assertDurable(fixture);
      }
    }
  }

  /** Some file systems keep the size of an unsynced file, and not its content. */
  @ParameterizedTest
  @ValueSource(ints = {0, 20, 43})
  void aTornFileBesideRecordsIsWrittenAgainDurably(int zeros) throws IOException {
    LogFixture fixture = new LogFixture(1);
    PartitionLog log = fixture.open(CONFIG, StartPoint.UNKNOWN);
    fixture.append(log, batch("a"));
    fixture.await(log.flush());
    fixture.volume.replace(FILE, ByteBuffer.allocate(zeros));

    assertThat(fixture.restart(log).logEndOffset()).isEqualTo(1);
    assertDurable(fixture);
  }
}
