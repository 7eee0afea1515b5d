package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.ManualPageRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the programs and commands of the page "Transactions and exactly-once". */
@Tag("long")
@Timeout(300)
class TransactionsPageTest {
  private static final String READ_AUDIT =
      "bin/kafka-console-consumer.sh --bootstrap-server localhost:9092 --topic audit"
          + " --from-beginning --max-messages 4 --isolation-level read_committed";

  @Test
  void onlyCommittedRecordsAreReadAndCopied(@TempDir Path folder) throws IOException {
    try (ManualPageRunner page = new ManualPageRunner(folder, "docs/transactions.md", "# ")) {
      page.startBroker();
      String transfer = page.block("amalia");
      run(page, transfer).awaitExit(0);
      assertThat(page.type("--topic accounts")).contains("-10\n+10\n");

      String leftOpen =
          transfer
              .replace("10\"", "99\"")
              .replace(
                  "producer.commitTransaction();",
                  "producer.flush(); Runtime.getRuntime().halt(0);");
      run(page, leftOpen).awaitExit(0);
      assertThat(page.type(" list")).containsPattern("transfer-1.*Ongoing");
      page.type("forceTerminateTransaction");
      assertThat(page.type(" list")).contains("transfer-1").doesNotContain("Ongoing");
      assertThat(page.type("find-hanging")).doesNotContain("accounts");

      run(page, transfer).awaitExit(0);
      try (Job _ = run(page, page.block("auditor"))) {
        assertThat(page.beginWithPlaces(READ_AUDIT).awaitExit(0))
            .contains("amalia -10\nolga +10\n".repeat(2));
      }
      assertThat(page.untyped()).isEmpty();
    }
  }

  /**
   * Runs Java statements with the installation's kafka-clients jar. Uses the test's JDK, because
   * the bundled runtime has no compiler.
   */
  private static Job run(ManualPageRunner page, String statements) throws IOException {
    Files.writeString(
        page.home().resolve("Example.java"),
        """
      import org.apache.kafka.clients.consumer.*;
      import org.apache.kafka.clients.producer.*;
      import org.apache.kafka.common.serialization.*;

      void main() {
      %s
      }
      """
            .formatted(statements));
    return page.beginWithPlaces(
        "exec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp \"$(echo libs/kafka-clients-*):$(echo libs/slf4j-api-*)\" Example.java"
            .formatted(System.getProperty("java.home")));
  }
}
