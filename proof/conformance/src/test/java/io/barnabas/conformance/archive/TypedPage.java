package io.barnabas.conformance.archive;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.group.Eventually;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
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
  private final Map<String, String> places = new HashMap<>();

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

  /** From now on types this in the place of an address, path or id of the page. */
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

  private Job beginWithPlaces(String command) {
    String line = command;
    for (var place : places.entrySet()) {
      line = line.replace(place.getKey(), place.getValue());
    }
    assertThat(line).doesNotContainPattern(":(9092|2181)\\b|/(var/lib|opt|etc)/kafka");
    return terminal.begin("export KAFKA_OPTS=-XX:TieredStopAtLevel=1; " + line);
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
