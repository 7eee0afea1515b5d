package io.barnabas.simulator.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.cluster.PlantedFault.Change;
import io.barnabas.simulator.mixed.Mirroring;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.constant.ClassDesc;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MirrorSimulationTest {
  private static final String REPLICATION = "io.barnabas.replication.";
  private static final String MIRROR = "io.barnabas.mirrorsource.PartitionMirror";

  private static final ClassDesc RESET =
      ClassDesc.of(REPLICATION + "MirrorPartitionMetadata$Reset");

  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(4, 20)
        .run("MirrorSimulationTest", DefectLog.watching(new MirrorSimulation()));
  }

  @Test
  @Tag("long")
  void aSeedRunsTheSameTwice() {
    assertThat(new MirrorSimulation().run(1)).isEqualTo(new MirrorSimulation().run(1));
  }

  @Test
  @Tag("long")
  void collidingProducerIdsAreFound() throws ReflectiveOperationException {
    assertFound(
        Mirroring::hasCollidingIds,
        "acknowledged|keyed record is refused",
        Change.atReturn(
            REPLICATION + "MirrorPartitionMetadata",
            "reset",
            code -> code.pop().getstatic(RESET, "NONE", RESET)));
  }

  @Test
  @Tag("long")
  void aTransactionLeftOpenByFailoverIsFound() throws ReflectiveOperationException {
    assertFound(
        it -> it.out().isFailover(),
        "hangs at|serves the transactions",
        Change.insteadOfCall(
            REPLICATION + "MirrorLog",
            "aborts",
            "currentTransactionStartOffset",
            code -> code.pop().loadConstant(-1L)));
  }

  @Test
  @Tag("long")
  void aLogStartThatIsNotFollowedIsFound() throws ReflectiveOperationException {
    assertFound(
        it ->
            Collections.indexOfSubList(
                    it.out().events(),
                    List.of(
                        Mirroring.Event.CATCH_UP,
                        Mirroring.Event.DELETE_RECORDS,
                        Mirroring.Event.CATCH_UP))
                >= 0,
        "does not follow the log start",
        Change.insteadOfCall(MIRROR, "maintain", "deleteRecordsBefore", code -> code.pop2().pop()));
  }

  @Test
  @Tag("long")
  void deletingWhatTheSourceStillHasIsFound() throws ReflectiveOperationException {
    assertFound(
        _ -> true,
        "though only",
        Change.insteadOfCall(
            REPLICATION + "MirrorLog",
            "deleteRecordsBefore",
            "min",
            code -> code.dup2_x2().pop2().pop2()));
  }

  @Test
  @Tag("long")
  void anUnnoticedDivergenceIsFound() throws ReflectiveOperationException {
    assertFound(
        it -> it.mishap().equals(Optional.of(Mirroring.Mishap.UNCLEAN_ELECTION)),
        "does not fail",
        Change.insteadOfCall(MIRROR, "diverged", "fail", code -> code.pop2().iconst_1()));
  }

  @Test
  @Tag("long")
  void anOffsetWithAForeignEpochIsFound() throws ReflectiveOperationException {
    assertFound(
        it -> !it.out().isFailover(),
        "is ahead of",
        new Change(
            "io.barnabas.coordinator.group.offset.OffsetCopies",
            "copy",
            (code, element) -> {
              if (element instanceof ConstantInstruction constant
                  && constant.opcode() == Opcode.ICONST_M1) {
                code.loadConstant(100);
              } else {
                code.with(element);
              }
            }));
  }

  @Test
  @Tag("long")
  void aRefusedJobThatHasReadOnIsFound() throws ReflectiveOperationException {
    assertFound(
        it -> !it.out().isFailover(),
        "A healthy cutover is refused",
        Change.insteadOfCall(
            "io.barnabas.mirror.early.EarlyCommits",
            "onCommit",
            "hasMirrors",
            code -> code.pop().iconst_0()));
  }

  private static void assertFound(Predicate<Mirroring> isRelevant, String symptom, Change... fault)
      throws ReflectiveOperationException {
    MixedSimulationTest.assertFound(
        new MirrorSimulation(),
        seed -> isRelevant.test(new MirrorSimulation().plan(seed).mirroring().orElseThrow()),
        symptom,
        fault);
  }
}
