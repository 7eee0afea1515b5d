package io.barnabas.conformance.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.archive.Job;
import io.barnabas.conformance.archive.ManualPageRunner;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the tools as processes, because the client library logs its warnings to their stderr. */
class OutageWarningsTest {
  @Test
  void theConsoleToolsReportAPausedOrStoppedBroker(@TempDir Path folder) throws IOException {
    try (ManualPageRunner shell =
            new ManualPageRunner(folder, "docs/operations/troubleshooting.md", "# ");
        BrokerProcess broker =
            BrokerProcess.start(BrokerSettings.in(Files.createDirectory(folder.resolve("node"))))) {
      String address = broker.broker().bootstrapServers();
      String options =
          " --topic t --bootstrap-server "
              + address
              + " --command-property request.timeout.ms=5000";
      String produce = " | bin/kafka-console-producer.sh" + options;
      shell.beginWithPlaces("echo first" + produce).awaitExit(0);
      try (Job producer = shell.beginWithPlaces("while echo more; do sleep 1; done" + produce);
          Job consumer =
              shell.beginWithPlaces(
                  "bin/kafka-console-consumer.sh --partition 0 --offset 0" + options)) {
        consumer.awaitOutput("more");
        shell.beginWithPlaces("kill -STOP " + broker.pid()).awaitExit(0);
        producer.awaitOutput(address + " did not answer a Produce request");
        consumer.awaitOutput(address + " did not answer a Fetch request");
      } finally {
        broker.kill();
      }

      String warning = "Still trying: nothing listens at " + address;
      try (Job idle = shell.beginWithPlaces("sleep 200" + produce);
          Job sending = shell.beginWithPlaces("echo x" + produce + " --max-block-ms 10000")) {
        idle.awaitOutput(warning);
        assertThat(sending.awaitExit(1)).containsOnlyOnce(warning);
      }
    }
  }
}
