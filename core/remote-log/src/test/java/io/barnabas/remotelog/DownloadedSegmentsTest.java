package io.barnabas.remotelog;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.Volume;
import io.barnabas.log.LeaderEpochs;
import io.barnabas.log.LogConfig;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.recovery.LogLoader;
import io.barnabas.log.state.LoadedLog;
import io.barnabas.log.write.ShardJournal;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.record.RecordBatch;
import io.barnabas.record.RecordBatchBuilder;
import io.barnabas.remotelog.catalog.Catalog;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DownloadedSegmentsTest {
  @Test
  void gapsOfAnySizeSurviveRecovery() throws IOException {
    Path root = Path.of("/disk");
    Volume volume = new SimulatedWorld(1).newVolume(root);
    LogIdentity log =
        new LogIdentity(root.resolve("t-0"), new TopicPartition("t", 0), new Uuid(1, 1));
    long far = 5_000_000_000L;
    Catalog catalog =
        new Catalog(
            Catalog.EMPTY.author(),
            3,
            far + 9,
            0,
            List.of(new LeaderEpochs.Entry(0, 3)),
            List.of());
    var files = new DownloadedSegments(log, new UUID(2, 2), LogConfig.DEFAULT.segments(), catalog);

    files.append(
        volume,
        Stream.of(5L, 70L, far)
            .map(
                it ->
                    RecordBatch.at(
                        new RecordBatchBuilder()
                            .baseOffset(it)
                            .partitionLeaderEpoch(0)
                            .add(1, null, null)
                            .build(),
                        0))
            .toList());
    files.finish(volume);

    LoadedLog loaded =
        new LogLoader(
                log,
                StartPoint.UNKNOWN,
                LogConfig.DEFAULT,
                ShardJournal.recovered(null, log, StartPoint.UNKNOWN))
            .open(volume);
    assertThat(loaded.corruption()).isEmpty();
    assertThat(loaded.logStartOffset()).isEqualTo(3);
    assertThat(loaded.logEndOffset()).isEqualTo(far + 9);
  }
}
