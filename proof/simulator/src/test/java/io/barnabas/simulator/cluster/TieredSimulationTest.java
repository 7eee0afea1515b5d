package io.barnabas.simulator.cluster;

import io.barnabas.simulator.DefectLog;
import io.barnabas.simulator.SeedRange;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("slow")
class TieredSimulationTest {

  @Test
  void everySeedHolds() {
    SeedRange.fromProperties(2, 20)
        .run("TieredSimulationTest", DefectLog.watching(new TieredSimulation()));
  }

  /** {@code -Dbug=REGEX} selects bugs by name. */
  static Stream<TieringBugs.Bug> bugs() {
    return Stream.of(TieringBugs.ofRetention(), TieringBugs.ofUploads(), TieringBugs.ofReads())
        .flatMap(List::stream)
        .filter(it -> it.name().matches(".*(" + System.getProperty("bug", "") + ").*"));
  }

  @ParameterizedTest
  @MethodSource("bugs")
  @Tag("long")
  void aPublishedBugIsFound(TieringBugs.Bug bug) throws ReflectiveOperationException {
    System.out.println(bug);
    MixedSimulationTest.assertFound(new TieredElections(), _ -> true, bug.symptom(), bug.change());
  }
}
