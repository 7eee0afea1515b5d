package io.barnabas.log.compaction;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TransactionCompactionTest {
  private static final long FIRST = Long.getLong("firstSeed", 0);
  private static final long SEEDS = Long.getLong("seeds", 100);
  private static final int ACTIONS = 100;

  @Test
  void consumersSeeTheLatestOfWhatWasCommittedWhateverHappens() {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      try {
        TransactionCompactionModel model = new TransactionCompactionModel(seed);
        for (int action = 0; action < ACTIONS; action++) {
          model.act();
        }
        model.finish();
      } catch (RuntimeException | AssertionError e) {
        throw new AssertionError("Seed " + seed + " fails", e);
      }
    }
  }
}
