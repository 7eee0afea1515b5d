package io.barnabas.log;

import io.barnabas.property.Draw;
import io.barnabas.property.Property;
import org.junit.jupiter.api.Tag;

@Tag("slow")
class TransactionModelTest {
  @Property(tries = 200)
  void committedReadersSeeWhatWasCommittedHoweverTheLogIsUsedAndRestarted(long seed, Draw draw) {
    boolean journaled = draw.anyBoolean();
    new TransactionModel(seed, journaled).run(60);
  }
}
