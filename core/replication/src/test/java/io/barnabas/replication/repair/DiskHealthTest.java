package io.barnabas.replication.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.replication.repair.Fault.OfDisk;
import org.junit.jupiter.api.Test;

class DiskHealthTest {
  private final DiskHealth disk = new DiskHealth();

  private boolean failReadsUntilTheyResume() {
    boolean isBadSector = disk.onReadFailure();
    for (int check = 0; check < 3; check++) {
      assertThat(disk.fault(false)).isEqualTo(OfDisk.READ_FAILED);
      assertThat(disk.onReadFailure()).as("counted again while suspended").isFalse();
      disk.onCheck(false);
    }
    assertThat(disk.fault(false)).isNull();
    return isBadSector;
  }

  @Test
  void theGravestFaultCounts() {
    assertThat(disk.fault(false)).isNull();
    disk.onReadFailure();
    assertThat(disk.fault(false)).isEqualTo(OfDisk.READ_FAILED);
    disk.onRefused(10);
    assertThat(disk.fault(false)).isEqualTo(OfDisk.FULL);
    disk.onCheck(true);
    assertThat(disk.fault(false)).isEqualTo(OfDisk.HUNG);
    assertThat(disk.fault(true)).isEqualTo(OfDisk.FAILED);
    disk.onNotOpened(false);
    assertThat(disk.fault(true)).isEqualTo(OfDisk.NOT_OPENED);
  }

  @Test
  void aFailureLastsUntilTheLogOpens() {
    disk.onStorageFailure();
    disk.onCheck(true);
    disk.onRoom(Long.MAX_VALUE);
    assertThat(disk.hasFailed()).isTrue();
    assertThat(disk.fault(false)).isEqualTo(OfDisk.FAILED);

    disk.onOpened();

    assertThat(disk.hasFailed()).isFalse();
    assertThat(disk.fault(false)).as("a failed disk does not also count as hung").isNull();
  }

  @Test
  void aCorruptLogIsNoFaultOfTheDisk() {
    disk.onStorageFailure();
    disk.onNotOpened(true);
    assertThat(disk.fault(false)).isNull();
  }

  @Test
  void aHungDiskRecoversAtTheNextCheck() {
    disk.onCheck(true);
    disk.onCheck(false);
    assertThat(disk.fault(false)).isNull();
  }

  @Test
  void aDiskIsFullUntilTheRefusedAppendFits() {
    assertThat(disk.onRefused(100)).isTrue();
    assertThat(disk.onRefused(100)).isFalse();
    disk.onRoom(100);
    assertThat(disk.isFull()).isTrue();
    disk.onRoom(101);
    assertThat(disk.isFull()).isFalse();
  }

  @Test
  void aDiskWithoutRoomIsFullBeforeAnyAppend() {
    disk.onRoom(0);
    assertThat(disk.isFull()).isTrue();
    disk.onRoom(1);
    assertThat(disk.isFull()).isFalse();
    disk.onRoom(-1);
    assertThat(disk.isFull()).isTrue();
  }

  @Test
  void everyThirdReadFailureIsABadSector() {
    for (int failure = 1; failure <= 6; failure++) {
      assertThat(failReadsUntilTheyResume()).isEqualTo(failure % 3 == 0);
    }
  }

  @Test
  void readFailuresCountAnewAfterTheWholeDiskFailed() {
    failReadsUntilTheyResume();
    failReadsUntilTheyResume();
    disk.onStorageFailure();
    disk.onOpened();
    assertThat(failReadsUntilTheyResume()).isFalse();
    assertThat(failReadsUntilTheyResume()).isFalse();
    disk.onNotOpened(false);
    disk.onOpened();
    assertThat(failReadsUntilTheyResume()).isFalse();
  }
}
