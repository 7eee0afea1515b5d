package io.barnabas.cli.trial;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.ledger.LedgerValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pins what a trial of 0.7.0 leaves, because {@code --check} reads it after an upgrade. */
class ReleasedLedgerTest {
  private static final String LEDGER =
      """
      # The acknowledged records of a run of barnabas trial, by partition.
      topic=t
      record.size=41
      partitions=2
      0=0-2,5
      1=
      acknowledged=4
      """;

  @Test
  void theLedger(@TempDir Path folder) throws IOException {
    TrialLedger ledger = TrialLedger.load(Files.writeString(folder.resolve("released"), LEDGER));

    assertThat(ledger.topic).isEqualTo("t");
    assertThat(ledger.recordBytes).isEqualTo(41);
    assertThat(IntStream.range(0, ledger.partitions()).mapToObj(ledger::acknowledgedBy))
        .map(Object::toString)
        .containsExactly("{0, 1, 2, 5}", "{}");
    ledger.save(folder.resolve("saved"));
    assertThat(folder.resolve("saved")).content().isEqualTo(LEDGER);
  }

  /** A check computes the filler again, and reports a record with another as corrupt. */
  @Test
  void theValueOfARecord() {
    String text = "2_3_ea1fcf056bd1dddf3e1f883ce384ef728a87d";
    assertThat(new LedgerValue(2, 3).text("t", 1, 41)).isEqualTo(text);
    assertThat(LedgerValue.parse("t", 1, 41, text)).contains(new LedgerValue(2, 3));
  }
}
