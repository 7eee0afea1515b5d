package io.barnabas.log.folder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.Volume;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.TopicPartition;
import io.barnabas.log.folder.FolderOwner.ForeignFolderException;
import io.barnabas.log.integrity.Quarantine;
import io.barnabas.log.integrity.TailTruncation;
import io.barnabas.log.partition.LocalTier;
import io.barnabas.protocol.primitive.Uuid;
import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SimulatedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests two topics whose paths lead to the same folder. */
class FolderOwnerTest {
  private static final Path DATA = Path.of("/disk/data");
  private final SimulatedVolume volume = new SimulatedVolume(1, Path.of("/disk"));
  private final FolderOwner first = owner("orders", 1);
  private final FolderOwner second = owner("Orders", -77);

  private FolderOwner owner(String topic, long id) {
    return new FolderOwner(
        volume,
        new LogIdentity(
            DATA.resolve(topic + "-0"), new TopicPartition(topic, 0), new Uuid(id, id)));
  }

  @BeforeEach
  void lockADirectoryThatIgnoresCase() throws IOException {
    volume.ignoreCase();
    volume.createDirectories(DATA);
    volume.lock(DATA.resolve(FolderOwner.LOCK_FILE)).close();
  }

  private void assertOnlyTheFirstHasAFolder() throws IOException {
    assertThat(volume.list(DATA))
        .extracting(Volume.Entry::name)
        .containsExactly(".lock", "orders-0");
    assertThat(FolderOwner.topicIdIn(volume, first.log().folder())).contains(first.log().topicId());
  }

  @Test
  void repairRestoreAndFailbackLeaveTheOtherTopicsFolderAlone() throws IOException {
    first.create();

    second.delete();
    second.setAsideEarlierTopic(new UUID(1, 1));
    new Quarantine(second.log(), Quarantine.Reason.CORRUPT, 0).make(volume);
    assertThatThrownBy(
            () -> LocalTier.seed(volume, second.log(), 5, ByteBuffer.allocate(0), _ -> {}))
        .isInstanceOf(ForeignFolderException.class);
    assertThatThrownBy(() -> TailTruncation.pending(volume, second.log()))
        .isInstanceOf(ForeignFolderException.class);

    assertOnlyTheFirstHasAFolder();
  }

  @Test
  void onlyOneOfTwoConcurrentCreationsGetsTheFolder() throws IOException {
    volume.setFaults(
        _ -> {
          volume.setFaults(FaultPlan.NONE);
          try {
            first.create();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          return FaultPlan.Fault.NONE;
        });

    assertThatThrownBy(second::create).isInstanceOf(ForeignFolderException.class);
    assertOnlyTheFirstHasAFolder();
  }
}
