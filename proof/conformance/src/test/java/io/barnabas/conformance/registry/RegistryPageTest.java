package io.barnabas.conformance.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.OfficialProducer;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the curl commands of the page "Schema registry", and compares their output with the page.
 */
@Tag("long")
class RegistryPageTest {
  private static final Pattern EXAMPLE = Pattern.compile("(?m)^\\$ (.*)\n(.*)$");

  @Test
  void eachCommandPrintsWhatThePageShows(@TempDir Path folder) throws IOException {
    assumeTrue(type("command -v curl").contains("curl"), "curl is not installed");
    String port = Integer.toString(Ports.free());
    String page = Files.readString(Path.of("../../docs/schema-registry.md")).replace("8081", port);
    List<MatchResult> examples = EXAMPLE.matcher(page).results().toList();
    assertThat(page).contains("--override schema.registry.port=" + port);
    assertThat(examples).hasSizeGreaterThan(10);

    BrokerSettings settings =
        BrokerSettings.in(folder).with("schema.registry.port", port).with("console.port", "-1");
    try (BrokerProcess broker = BrokerProcess.start(settings)) {
      broker.awaitReady();
      for (MatchResult example : examples) {
        String shown = Pattern.quote(example.group(2)).replace("...\\E", "\\E.*");
        assertThat(typeUntilAvailable(example.group(1))).as(example.group(1)).matches(shown);
      }
    }
  }

  @Test
  void anotherRegistrysTopicIsWrittenAfterARestartWithTheSetting(@TempDir Path folder)
      throws IOException {
    int port = Ports.free();
    BrokerSettings settings = BrokerSettings.in(folder).with("schema.registry.port", "" + port);
    String register =
        "curl -s localhost:%d/subjects/s/versions --json '{\"schema\":\"\\\"int\\\"\"}'"
            .formatted(port);
    try (BrokerProcess broker = BrokerProcess.start(settings);
        OfficialProducer other = Clients.newest(broker.broker()).producer()) {
      broker.awaitReady();
      other.send(List.of(Outgoing.of("_schemas", 0, "{\"keytype\":\"NOOP\",\"magic\":0}", null)));
      assertThat(typeUntilAvailable(register))
          .contains("42205", "schema.registry.write.existing=true");
    }
    try (BrokerProcess broker =
        BrokerProcess.start(settings.with("schema.registry.write.existing", "true"))) {
      broker.awaitReady();
      assertThat(typeUntilAvailable(register)).contains("\"id\":1");
    }
  }

  private static String typeUntilAvailable(String line) {
    AtomicReference<String> output = new AtomicReference<>();
    Eventually.holds(() -> !output.updateAndGet(_ -> type(line)).contains(":50301,"), output::get);
    return output.get();
  }

  private static String type(String line) {
    try {
      return Command.run("", List.of("sh", "-c", line)).output();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
