package io.barnabas.conformance.archive;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Ports;
import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Runs the commands of a manual page in a test installation. Closing it kills the installation's
 * brokers.
 */
public final class ManualPageRunner implements AutoCloseable {
  private final Terminal terminal;
  private final String text;
  private final List<String> lines;
  private final Set<String> untyped;
  private final Map<String, String> places = new LinkedHashMap<>();

  /** Loads the page's commands from the given heading onward. */
  public ManualPageRunner(Path folder, String page, String heading) throws IOException {
    text = PageCommands.text(page);
    lines =
        PageCommands.in(text.substring(text.indexOf(heading))).stream().map(String::strip).toList();
    untyped = lines.stream().collect(toCollection(LinkedHashSet::new));
    terminal = Terminal.withSharedRuntime(folder.toRealPath().resolve("barnabas"), Map.of());
  }

  public Path home() {
    return terminal.home();
  }

  /**
   * Replaces an example address, path or id with {@code own} in all later commands. Replacements
   * apply in the order in which they were added.
   */
  public ManualPageRunner with(String example, Object own) {
    places.put(example, own.toString());
    return this;
  }

  /** Runs the first command that contains {@code words}, and asserts that it succeeds. */
  public String type(String words) {
    return begin(words).awaitExit(0);
  }

  /** Starts the first command that contains {@code words}, without waiting for it. */
  public Job begin(String words) {
    String line = lines.stream().filter(it -> it.contains(words)).findFirst().orElseThrow();
    untyped.remove(line);
    return beginWithPlaces(line);
  }

  /** Runs a command that is quoted inline in the page, and asserts that it succeeds. */
  public String typeQuoted(String command) {
    assertThat(text).contains("`" + command + "`");
    return beginWithPlaces(command).awaitExit(0);
  }

  /** Starts any command, after replacing the page's example values. */
  public Job beginWithPlaces(String command) {
    return terminal.begin("export KAFKA_OPTS=-XX:TieredStopAtLevel=1; " + withPlaces(command));
  }

  /** Returns the first code block that contains {@code words}, with the example values replaced. */
  public String block(String words) {
    return withPlaces(PageCommands.block(text, words));
  }

  private String withPlaces(String example) {
    String own = example;
    for (var place : places.entrySet()) {
      own = own.replace(place.getKey(), place.getValue());
    }
    assertThat(own)
        .doesNotContainPattern(":(909[23]|8083|2181)\\b|/(var/lib|opt|etc)/(kafka|barnabas)");
    return own;
  }

  /** Starts the single broker that a page assumes at localhost:9092, and returns its HTTP port. */
  public int startBroker() throws IOException {
    int port = Ports.free(2);
    with("localhost:9092", "localhost:" + port);
    terminal.edit("config/server.properties", "port=" + port, "console.port=" + (port + 1));
    beginWithPlaces("bin/kafka-server-start.sh -daemon").awaitExit(0);
    return port + 1;
  }

  /** Waits for the broker that was started last. */
  public void awaitReady() {
    terminal.awaitInFile("logs/kafkaServer.out", "Barnabas is ready");
  }

  /** Shuts the brokers down cleanly. */
  public void stopBrokers() {
    assertThat(brokers()).isNotEmpty();
    end(ProcessHandle::destroy);
  }

  private void end(Consumer<ProcessHandle> signal) {
    brokers().forEach(signal);
    awaitStopped();
  }

  /** Waits until no broker of this installation runs. */
  public void awaitStopped() {
    Eventually.holds(() -> brokers().isEmpty(), this::brokers);
  }

  private List<ProcessHandle> brokers() {
    String option = "-Dbarnabas.home=" + home() + " ";
    return ProcessHandle.allProcesses()
        .filter(it -> it.info().commandLine().orElse("").contains(option))
        .toList();
  }

  public Set<String> untyped() {
    return untyped;
  }

  @Override
  public void close() {
    end(ProcessHandle::destroyForcibly);
    // Otherwise JUnit would warn about each symbolic link when it deletes the folder.
    terminal.output("find . -type l -delete");
  }
}
