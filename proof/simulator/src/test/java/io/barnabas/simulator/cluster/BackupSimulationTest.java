package io.barnabas.simulator.cluster;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import java.lang.classfile.instruction.FieldInstruction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class BackupSimulationTest {
  private static final String BACKUP = "io.barnabas.backup.";
  private static final String REMOTE = "io.barnabas.remotelog.";
  private static final String TORN = "records of transaction|offset of transaction";

  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(4, 20)
        .run("BackupSimulationTest", DefectLog.watching(new BackupSimulation()));
  }

  @Test
  @Tag("long")
  void everySeedOfALargeBackupHolds() throws ReflectiveOperationException {
    SeedRange.fromProperties(1, 20)
        .run("BackupSimulationTest", DefectLog.watching(new LargeBackup()));
  }

  @Test
  @Tag("long")
  void aCutThatHoldsNoCommitIsFound() throws ReflectiveOperationException {
    String hold = "io.barnabas.coordinator.transaction.CommitHold";
    assertFound(
        TORN,
        Change.insteadOfCall(hold, "pass", "isDone", code -> code.pop().iconst_1()),
        Change.insteadOfCall(hold, "end", "equals", code -> code.pop2().iconst_1()));
  }

  @Test
  @Tag("long")
  void aPointWithoutItsDecidedCommitsIsFound() throws ReflectiveOperationException {
    assertFound(
        TORN,
        Change.insteadOfCall(
            BACKUP + "RestorePointCoordinator",
            "point",
            "getOrDefault",
            code -> code.dup_x2().pop().pop2()));
  }

  @Test
  @Tag("long")
  void aRestoreThatAbortsDecidedCommitsIsFound() throws ReflectiveOperationException {
    assertFound(
        "The restored .* has|is restored with",
        Change.insteadOfCall(
            "io.barnabas.remotelog.backup.SegmentWriter",
            ".*markers.*",
            "contains",
            code -> code.pop2().iconst_0()));
  }

  @Test
  @Tag("long")
  void groupsThatAreNotedLastAreFound() throws ReflectiveOperationException {
    assertFound("a group ahead", noting("GROUPS", "RELEASE"));
  }

  @Test
  @Tag("long")
  void schemasThatAreNotedFirstAreFound() throws ReflectiveOperationException {
    assertFound("without its schema", noting("RELEASE", "GROUPS"));
  }

  @Test
  @Tag("long")
  void aCleanerThatPassesTheCutIsFound() throws ReflectiveOperationException {
    assertFound(
        "has the keys|offset of transaction|acknowledged offset",
        Change.insteadOfCall(REMOTE + "LogCut", "note", "cleanUpTo", code -> code.pop2().pop()),
        Change.insteadOfCall(
            REMOTE + "LogBackup", "pack", "cleanedOffset", code -> code.pop().lconst_0()));
  }

  @Test
  @Tag("long")
  void aCopyThatMissesATombstoneIsFound() throws ReflectiveOperationException {
    assertFound(
        "has the keys",
        Change.atReturn(REMOTE + "LogBackup", "mayMissTombstone", code -> code.pop().iconst_0()));
  }

  @Test
  @Tag("long")
  void aDeletionThatPassesTheCutIsFound() throws ReflectiveOperationException {
    assertFound(
        "lacks input",
        Change.insteadOfCall(
            REMOTE + "TieredLog",
            "deleteRecordsBefore",
            "endOffset",
            code -> code.pop().loadConstant(Long.MAX_VALUE)));
  }

  @Test
  @Tag("long")
  void aPackThatExpiresEarlyIsFound() throws ReflectiveOperationException {
    assertFound(
        "DELETE of backup/packs",
        Change.insteadOfCall(
            BACKUP + "RestorePointExpiry",
            ".*deletePacks.*",
            "contains",
            code -> code.pop2().iconst_0()));
  }

  @Test
  @Tag("long")
  void theExpiryOfTheLastCompletePointIsFound() throws ReflectiveOperationException {
    assertFound(
        "was the last",
        Change.insteadOfCall(
            BACKUP + "RestorePointExpiry", ".*expire.*", "equals", code -> code.pop2().iconst_1()));
  }

  @Test
  @Tag("long")
  void pointsThatFollowAWrongClockAreFound() throws ReflectiveOperationException {
    assertFound(
        "is misdated",
        Change.atReturn(BACKUP + "PointClock", "confirms", code -> code.pop().iconst_1()));
  }

  @Test
  @Tag("long")
  void aSuspendedRetentionThatFillsTheDiskIsFound() throws ReflectiveOperationException {
    assertFound(
        "fills a disk",
        Change.atReturn(
            "io.barnabas.backup.remote.DiskPressure", "isFilling", code -> code.pop().iconst_0()));
  }

  @Test
  @Tag("long")
  void aRefusalOfAHealthyStartIsFound() throws ReflectiveOperationException {
    assertFound(
        "healthy start is refused",
        Change.atReturn(BACKUP + "NewClusterCheck", "isNew", code -> code.pop().iconst_1()));
  }

  private static Change noting(String step, String instead) {
    return new Change(
        BACKUP + "ShardRestorePoint",
        "note",
        (code, element) -> {
          if (element instanceof FieldInstruction field && field.name().equalsString(step)) {
            code.getstatic(field.typeSymbol(), instead, field.typeSymbol());
          } else {
            code.with(element);
          }
        });
  }

  private static void assertFound(String symptom, Change... fault)
      throws ReflectiveOperationException {
    MixedSimulationTest.assertFound(new LargeBackup(), LargeBackup.with(fault), _ -> true, symptom);
  }
}
