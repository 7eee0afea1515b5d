package io.barnabas.simulator.transaction;

import io.barnabas.simulated.FaultPlan;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.BrokerLives;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Watch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One seed of a simulation of transactions. */
final class TransactionRun {
  private static final long SECOND = 1_000_000_000L;
  private static final int PRODUCERS = 4;
  private static final Map<String, String> SETTINGS =
      Map.of(
          "offsets.topic.num.partitions",
          "2",
          "transaction.state.log.num.partitions",
          "2",
          "transaction.abort.timed.out.transaction.cleanup.interval.ms",
          "500");

  private final SimulatedWorld world;
  private final SeededRandomness chance;
  private final TransactionWorld transactions;
  private final BrokerLives lives;
  private final List<TransactionalProducer> producers = new ArrayList<>();
  private final List<CommittedReader> readers = new ArrayList<>();

  TransactionRun(long seed, FaultPlan flaw) {
    Watch watch = new Watch();
    world = new SimulatedWorld(seed);
    chance = world.randomness().fork();
    transactions = new TransactionWorld(world, watch);
    lives = new BrokerLives(world, watch, transactions, SETTINGS, flaw);
  }

  Outcome outcome() {
    String summary =
        "%d lives, %d commits".formatted(lives.count(), transactions.history().commits());
    return new Outcome(world.trace().hash(), summary);
  }

  void open() {
    lives.begin();
    Setup setup = new Setup(transactions.newClient());
    setup.start();
    lives.require(setup::isComplete, "There is no topic or no coordinator");
    for (int number = 0; number < PRODUCERS; number++) {
      begin("payments" + number, Generation.ofNumber(number));
    }
    for (int partition = 0; partition < TransactionWorld.PARTITIONS; partition++) {
      CommittedReader reader = new CommittedReader(transactions, partition);
      readers.add(reader);
      reader.start();
    }
  }

  private void begin(String transactionalId, Generation generation) {
    TransactionalProducer producer =
        new TransactionalProducer(transactions, transactionalId, generation);
    producers.add(producer);
    producer.start();
  }

  /** The broker dies and comes back, and producers are replaced; nothing wrong may be seen. */
  void safetyPhase() {
    int count = 1 + chance.nextInt(4);
    for (int life = 0; life < count; life++) {
      workAndReplace();
      lives.end();
      lives.begin();
    }
    workAndReplace();
  }

  private void workAndReplace() {
    lives.work(chance.nextLong(2 * SECOND), true);
    if (chance.chance(700)) {
      replaceOne();
    }
    lives.work(chance.nextLong(2 * SECOND), true);
  }

  private void replaceOne() {
    TransactionalProducer old = producers.remove(chance.nextInt(producers.size()));
    old.replace();
    begin(old.transactionalId(), Generation.ofNumber(chance.nextInt(2)));
  }

  /** With no more faults every producer commits, and readers come to the end. */
  void livenessPhase() {
    transactions.calm();
    List<Integer> before = producers.stream().map(TransactionalProducer::commits).toList();
    lives.require(() -> allHaveCommitted(before), "A producer can't commit any more");
    transactions.finish();
    lives.require(
        () -> producers.stream().allMatch(TransactionalProducer::isFinished),
        "A producer can't finish its transaction");
    lives.work(Requests.TIMEOUT_MS * 1_000_000L + SECOND, false);
    lives.require(
        () -> readers.stream().allMatch(CommittedReader::isAtEnd),
        "A partition waits for the end of a transaction that never comes");
    transactions.history().readToTheEnd();
    checkOffsets();
  }

  private boolean allHaveCommitted(List<Integer> before) {
    for (int i = 0; i < producers.size(); i++) {
      if (producers.get(i).commits() <= before.get(i)) {
        return false;
      }
    }
    return true;
  }

  private void checkOffsets() {
    List<OffsetCheck> checks =
        producers.stream()
            .map(producer -> new OffsetCheck(transactions, producer.transactionalId()))
            .toList();
    checks.forEach(OffsetCheck::start);
    lives.require(
        () -> checks.stream().allMatch(OffsetCheck::isComplete), "Offsets are never stable");
  }
}
