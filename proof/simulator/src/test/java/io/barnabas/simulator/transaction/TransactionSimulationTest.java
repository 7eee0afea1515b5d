package io.barnabas.simulator.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.FaultPlan.Fault;
import io.barnabas.simulated.FaultPlan.Kind;
import io.barnabas.simulated.FaultPlan.Operation;
import io.barnabas.simulator.FaultSearch;
import io.barnabas.simulator.SeedRange;
import io.barnabas.simulator.SeedRange.FailedSeedException;
import io.barnabas.simulator.Violation;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransactionSimulationTest {
  private static final SeedRange SEEDS = SeedRange.fromProperties(15, 60);

  @Test
  void everySeedHolds() {
    SEEDS.run("TransactionSimulationTest", new TransactionSimulation());
  }

  @Test
  void theSameSeedGivesTheSameTrace() {
    TransactionSimulation simulation = new TransactionSimulation();
    for (long seed = 0; seed < 3; seed++) {
      assertThat(simulation.run(seed)).isEqualTo(simulation.run(seed));
    }
    assertThat(simulation.run(1)).isNotEqualTo(simulation.run(2));
  }

  @Test
  void commitsThatAreNotReallySyncedAreFound() {
    assertFound(
        operation -> operation.kind() == Kind.SYNC && isOf(operation, ".journal"), Fault.IGNORE);
  }

  @Test
  void anAbortThatIsNotReallyWrittenIsFound() {
    assertFound(
        operation -> operation.kind() == Kind.WRITE && isOf(operation, ".txnindex"), Fault.IGNORE);
  }

  private static boolean isOf(Operation operation, String files) {
    return operation.path().toString().contains(files);
  }

  private static void assertFound(Predicate<Operation> flawed, Fault fault) {
    FaultPlan flaw = operation -> flawed.test(operation) ? fault : Fault.NONE;
    assertThatThrownBy(() -> FaultSearch.run(new SeedRange(0, 60), new TransactionSimulation(flaw)))
        .isInstanceOf(FailedSeedException.class)
        .hasCauseInstanceOf(Violation.class);
  }
}
