package io.barnabas.broker.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.partition.CheckpointedOffsets;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.directory.CheckpointFile;
import io.barnabas.log.directory.LogDirectory;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OffsetCheckpointsTest {
  private static final Path DATA = Path.of("/data");

  private final SimulatedWorld world = new SimulatedWorld(1);
  private final SimulatedVolume volume = world.newVolume(DATA);
  private final LogDirectory directory =
      await(LogDirectory.open(world.start(volume, 1).shards().getFirst(), DATA));
  private boolean isUsable = true;
  private final OffsetCheckpoints files = new OffsetCheckpoints(List.of(directory), _ -> isUsable);

  private <T> T await(CompletionStage<T> stage) {
    world.runFor(10_000_000_000L);
    return stage.toCompletableFuture().resultNow();
  }

  private CheckpointedOffsets at(int partition, long offset) {
    var identity = directory.identity(new TopicPartition("t", partition), new Uuid(1, 2));
    return new CheckpointedOffsets(identity, 0, 0, offset, 0);
  }

  private Set<Path> removeFirstAndUpdate(CheckpointedOffsets... changed) {
    return await(files.update(DATA, List.of(changed), List.of(new TopicPartition("t", 0))));
  }

  private List<String> highWatermarks() throws IOException {
    Path file = DATA.resolve(CheckpointFile.HIGH_WATERMARK.fileName());
    return UTF_8.decode(volume.readFully(file)).toString().lines().skip(2).toList();
  }

  @BeforeEach
  void writeThree() {
    await(files.write(List.of(at(0, 5), at(1, 6), at(2, 7))));
  }

  @Test
  void aChangeThatCouldNotBeWrittenGoesWithTheNext() throws IOException {
    isUsable = false;
    assertThat(removeFirstAndUpdate(at(1, 3))).containsExactly(DATA);
    assertThat(files.mention(at(0, 0).identity())).isTrue();

    isUsable = true;
    await(files.update(DATA, List.of(), List.of()));
    assertThat(highWatermarks()).containsExactly("t 1 3", "t 2 7");
    assertThat(files.mention(at(0, 0).identity())).isFalse();
  }

  @Test
  void aLogThatIsComingBackKeepsItsEntryUntilTheMoveIsGivenUp() throws IOException {
    await(files.announce(at(0, 9)));
    removeFirstAndUpdate();
    assertThat(highWatermarks()).contains("t 0 9");

    files.unannounce(new TopicPartition("t", 0));
    await(files.update(DATA, List.of(), List.of()));
    assertThat(highWatermarks()).containsExactly("t 1 6", "t 2 7");
  }

  @Test
  void aWriteOfAllLogsDropsTheOthers() throws IOException {
    await(files.write(List.of(at(2, 8))));
    assertThat(highWatermarks()).containsExactly("t 2 8");
  }

  @Test
  void aDeletedTopicsMoveDoesNotOverwriteItsSuccessor() throws IOException {
    await(files.announce(at(0, 9)));
    var successor = directory.identity(new TopicPartition("t", 0), new Uuid(3, 4));
    await(files.purge(successor));
    removeFirstAndUpdate(new CheckpointedOffsets(successor, 0, 0, 1, 0));
    await(files.update(DATA, List.of(), List.of()));
    assertThat(highWatermarks()).containsExactly("t 0 1", "t 1 6", "t 2 7");
  }
}
