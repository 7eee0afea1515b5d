package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.ManualPageRunner;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the page "Set quotas". */
@Tag("long")
@Timeout(300)
class QuotasPageTest {
  @Test
  void quotasAreSetEnforcedListedAndRemoved(@TempDir Path folder) throws IOException {
    try (ManualPageRunner page = new ManualPageRunner(folder, "docs/operations/quotas.md", "# ")) {
      int console = page.startBroker();

      page.type("importer --add-config");
      assertThat(page.type("perf-test")).contains("20000 records sent");
      assertThat(
              page.beginWithPlaces("curl -sf --noproxy '*' localhost:" + console + "/metrics")
                  .awaitExit(0))
          .containsPattern(
              "requestmetrics_throttletimems\\{request=\"Produce\",quantile=.*} [1-9]");

      page.type("users --entity-default");
      page.type("alice");
      page.type("ips");
      assertThat(page.type("--describe --entity-type users")).contains("default", "'alice'");
      assertThat(page.type("--describe --entity-type clients"))
          .contains("'importer'", "producer_byte_rate=1048576", "consumer_byte_rate=2097152");
      page.type("--delete-config");
      assertThat(page.type("--describe --entity-type clients")).doesNotContain("byte_rate");
      assertThat(page.untyped()).isEmpty();
    }
  }
}
