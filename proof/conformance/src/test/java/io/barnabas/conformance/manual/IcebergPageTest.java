package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of the page "Write a topic to Apache Iceberg", with Iceberg's connector from
 * Maven Central and its Python reader from conda-forge.
 */
@Tag("long")
@Timeout(1200)
class IcebergPageTest {
  private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final Path READER = Path.of("target/iceberg-reader").toAbsolutePath();
  private static final Path PACKAGES =
      Path.of("src/test/resources/iceberg/environment.yml").toAbsolutePath();

  @Test
  void eachRecordBecomesOneRowThoughTheWorkerIsRestarted(@TempDir Path folder) throws IOException {
    try (ManualPageRunner page = new ManualPageRunner(folder, "docs/iceberg.md", "# ")) {
      installReader(page);
      page.startBroker();
      page.with("./mvnw", "cd '" + CHECKOUT + "' && ./mvnw")
          .with("/tmp/iceberg", folder.toRealPath().resolve("iceberg"))
          .with(":8083", ":" + Ports.free())
          .with("bin/connect-standalone.sh", "exec bin/connect-standalone.sh");
      page.type("mvnw");
      page.type("--create --topic events");
      page.type("--create --topic control-iceberg");
      Files.writeString(page.home().resolve("worker.properties"), page.block("plugin.path"));
      // A new task misses the first Iceberg commit, which by default waits 30 s for that task.
      Files.writeString(
          page.home().resolve("sink.properties"),
          page.block("connector.class") + "iceberg.control.commit.timeout-ms=5000\n");
      Files.writeString(page.home().resolve("read.py"), page.block("pyiceberg"));

      writeAThousand(page, 1000);
      writeAThousand(page.with("seq 1000", "seq 1001 2000"), 2000);
      assertThat(page.untyped()).isEmpty();
    }
  }

  /** Runs a Connect worker until the table has {@code total} rows. */
  private static void writeAThousand(ManualPageRunner page, int total) {
    try (Job worker = page.begin("connect-standalone.sh")) {
      page.type("seq ");
      worker.awaitOutput("completed commit to table db.events");
      String read = "'" + READER + "/python/bin/python' read.py";
      String expected = total + " rows, " + total + " ids";
      Eventually.holds(
          () -> page.beginWithPlaces(read).awaitExit(0).contains(expected),
          () -> page.beginWithPlaces(read).awaitExit(0) + worker.output());
    }
  }

  private static void installReader(ManualPageRunner page) throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v micromamba")).exitCode() == 0,
        "micromamba is not installed");
    page.beginWithPlaces(
            """
            set -e; mkdir -p '%1$s'; cd '%1$s'
            cmp -s '%2$s' environment.yml || micromamba create -y -p "$PWD/python" -f '%2$s'
            cp '%2$s' .
            """
                .formatted(READER, PACKAGES))
        .awaitExit(0);
  }
}
