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

/** Types the commands of a page of the manual into an installation. Closing kills its brokers. */
public final class TypedPage implements AutoCloseable {
  private final Terminal terminal;
  private final String text;
  private final List<String> lines;
  private final Set<String> untyped;
  private final Map<String, String> places = new LinkedHashMap<>();

  /** The page from a heading on. */
  public TypedPage(Path folder, String page, String heading) throws IOException {
    text = PageCommands.text(page);
    lines =
        PageCommands.in(text.substring(text.indexOf(heading))).stream().map(String::strip).toList();
    untyped = lines.stream().collect(toCollection(LinkedHashSet::new));
    terminal = Terminal.withSharedRuntime(folder.toRealPath().resolve("barnabas"), Map.of());
  }

  public Path home() {
    return terminal.home();
  }

  /** From now on types this in the place of an address, path or id of the page, in turn. */
  public TypedPage with(String example, Object own) {
    places.put(example, own.toString());
    return this;
  }

  /** Types the first command that has these words; it has to succeed. */
  public String type(String words) {
    return begin(words).awaitExit(0);
  }

  /** The same, without waiting. */
  public Job begin(String words) {
    String line = lines.stream().filter(it -> it.contains(words)).findFirst().orElseThrow();
    untyped.remove(line);
    return beginWithPlaces(line);
  }

  /** Types a command that stands in the page's text; it has to succeed. */
  public String typeQuoted(String command) {
    assertThat(text).contains("`" + command + "`");
    return beginWithPlaces(command).awaitExit(0);
  }

  /** Types a command of the test's own, with the page's examples replaced. */
  public Job beginWithPlaces(String command) {
    return terminal.begin("export KAFKA_OPTS=-XX:TieredStopAtLevel=1; " + withPlaces(command));
  }

  /** The first block of code or settings that has these words, with the examples replaced. */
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

  /**
   * Starts the single broker that a page takes for granted at localhost:9092. Gives its HTTP port.
   */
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
    // JUnit would warn of each link.
    terminal.output("find . -type l -delete");
  }
}
