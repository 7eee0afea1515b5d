package io.barnabas.coordinator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.ProducerIdentity;
import io.barnabas.coordinator.runtime.BudgetedCoordinators.Item;
import io.barnabas.coordinator.transaction.Participant;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.protocol.ErrorCode;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StateBudgetTest {
  private static final long LIMIT_BYTES = 100_000;

  private BudgetedCoordinators coordinators = new BudgetedCoordinators(LIMIT_BYTES);

  private void fillWith(Item item) {
    ErrorCode error = ErrorCode.NONE;
    for (int i = 0; i < 1_000 && error == ErrorCode.NONE; i++) {
      error = coordinators.add(item, "name-" + i);
    }
    assertThat(error).isEqualTo(item.atBound);
    assertThat(coordinators.budget.usedBytes()).isBetween(LIMIT_BYTES * 85 / 100, LIMIT_BYTES);
  }

  private void letAllExpire() {
    coordinators.world.world.runFor(4L * BudgetedCoordinators.RETENTION_MS * 1_000_000);
  }

  /** Share groups never expire. */
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SHARE_GROUP")
  void theBoundRefusesMoreUntilSomeExpire(Item item) {
    fillWith(item);
    letAllExpire();

    assertThat(coordinators.budget.usedBytes()).isZero();
    fillWith(item);
    coordinators.unload();
    assertThat(coordinators.budget.usedBytes()).isZero();
  }

  @ParameterizedTest
  @EnumSource(
      names = {"OFFSET", "CONSUMER_GROUP", "SHARE_GROUP", "STREAMS_GROUP", "TRANSACTIONAL_ID"})
  void whatWasAcceptedLoadsAndGoesOnWithASmallerBudget(Item item) {
    fillWith(item);
    long usedBytes = coordinators.budget.usedBytes();
    coordinators.unload();
    coordinators.load(LIMIT_BYTES / 10);

    assertThat(coordinators.budget.usedBytes()).isEqualTo(usedBytes);
    assertThat(coordinators.add(item, "name-0")).isEqualTo(ErrorCode.NONE);
    assertThat(coordinators.add(item, "new")).isEqualTo(item.atBound);
  }

  @Test
  void knownGroupsAndProducersGoOnAtTheBound() {
    ProducerIdentity producer = coordinators.initialize("known", null);
    coordinators.add(Item.CONSUMER_MEMBER, "first");
    fillWith(Item.TRANSACTIONAL_ID);
    Set<Participant> partitions =
        Set.of(new Participant("orders", 0), new Participant("orders", 1));

    assertThat(coordinators.add(Item.CONSUMER_MEMBER, "second")).isEqualTo(ErrorCode.NONE);
    Set<Participant> added =
        coordinators.await(
            () -> coordinators.transactions.ask(it -> it.add("known", producer, partitions)));
    assertThat(added).isEqualTo(partitions);
  }

  @ParameterizedTest
  @EnumSource
  void aFailedWriteGivesItsMemoryBack(Item item) {
    coordinators.world.log().failAppends(1000);
    coordinators.transactionLog.failAppends(1000);

    assertThat(coordinators.add(item, "name")).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
    assertThat(coordinators.budget.usedBytes()).isZero();
  }

  @Test
  void longIdsExpireWithAllThatIsKnownOfThem() {
    coordinators = new BudgetedCoordinators(Long.MAX_VALUE);
    for (int i = 0; i < 30; i++) {
      String id = i + "x".repeat(30_000);
      coordinators.initialize(id, coordinators.initialize(id, null));
    }
    letAllExpire();

    assertThat(coordinators.budget.usedBytes()).isZero();
  }

  /** Uses the default heap size of a machine with 16 GB. */
  @Tag("long")
  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CONSUMER_MEMBER")
  void aHundredThousandFitAndTakeWhatIsEstimated(Item item) {
    int count = 100_000;
    ResourceBudget.Share share =
        item == Item.TRANSACTIONAL_ID
            ? ResourceBudget.Share.TRANSACTIONS
            : ResourceBudget.Share.GROUPS;
    coordinators = new BudgetedCoordinators(new ResourceBudget(4L << 30, 1, 1, 1).of(share));
    long before = liveBytes();
    for (int i = 0; i < count; i++) {
      assertThat(coordinators.add(item, "application-" + i)).isEqualTo(ErrorCode.NONE);
      coordinators.world.stored.all().clear();
      coordinators.transactionBatches.all().clear();
    }
    long measured = (liveBytes() - before) / count;
    long estimated = coordinators.budget.usedBytes() / count;

    System.out.printf("%s: %d bytes measured, %d estimated%n", item, measured, estimated);
    assertThat(estimated).isBetween(measured * 9 / 10, measured * 2);
  }

  /** The serial collector leaves dead objects in place in three of four full collections. */
  private static long liveBytes() {
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      System.gc();
      least =
          Math.min(least, Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory());
    }
    return least;
  }
}
