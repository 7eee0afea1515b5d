package io.barnabas.conformance.answers;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A sweep's coverage, and a script for each kind of difference that it found. Thread-safe. */
final class SweepReport {
  private static final Pattern ERROR = Pattern.compile("rrorCode: (\\w+)");

  private final Path folder;
  private final Map<String, Integer> requests = new TreeMap<>();
  private final Map<String, Set<String>> errors = new TreeMap<>();
  private final Set<String> served = new TreeSet<>();
  private final Set<String> reached = new HashSet<>();
  private final Map<String, Integer> endings = new TreeMap<>();
  private final Map<String, Integer> passing = new TreeMap<>();
  private final Map<String, String> findings = new TreeMap<>();
  private int sequences;

  SweepReport(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
  }

  synchronized void expect(ServedVersions versions) {
    versions
        .ranges()
        .keySet()
        .forEach(api -> versions.of(api).forEach(it -> served.add(api.apiName() + " " + it)));
  }

  synchronized void count(Sequence sequence) {
    sequences++;
    sequence.divergence().ifPresent(it -> endings.merge(it, 1, Integer::sum));
    for (Sequence.Step step : sequence.steps()) {
      String api = step.question().api().apiName();
      requests.merge(api, 1, Integer::sum);
      reached.add(api + " " + step.question().versions().getFirst());
      Set<String> codes = errors.computeIfAbsent(api, _ -> new TreeSet<>());
      ERROR.matcher(step.kafkas()).results().forEach(it -> codes.add(it.group(1)));
    }
  }

  synchronized void countPassing(Difference difference) {
    passing.merge(difference.kind(), 1, Integer::sum);
  }

  /** A script that did not shrink leaves its difference open to other seeds. */
  synchronized boolean has(Difference difference) {
    return findings.containsKey(difference.kind()) && isShort(findings.get(difference.kind()));
  }

  static boolean isShort(String script) {
    return requestsIn(script) <= 30;
  }

  private static long requestsIn(String script) {
    return script.lines().filter(line -> line.startsWith(Script.QUESTION)).count();
  }

  /** Writes a script that {@link AnswersTest} can run unchanged. */
  synchronized void add(long seed, int nodes, Difference difference, Sequence sequence)
      throws IOException {
    StringBuilder script = new StringBuilder("kafka 4.4\nnodes " + nodes + "\n\n");
    Question last =
        sequence.unlisted().stream()
            .filter(it -> it.kind().equals(difference.kind()))
            .findFirst()
            .orElseThrow()
            .question();
    int count =
        sequence.steps().stream().map(Sequence.Step::question).toList().lastIndexOf(last) + 1;
    sequence.unlisted().stream()
        .filter(it -> it.question().equals(last))
        .distinct()
        .forEach(it -> script.append("# Seed " + seed + ": " + it + "\n"));
    script.append(Script.SEQUENCE + "\n");
    sequence.steps().subList(0, count).forEach(step -> script.append(step.entry() + "\n"));
    String shortest =
        findings.merge(
            difference.kind(),
            script.toString(),
            (old, now) -> requestsIn(now) <= requestsIn(old) ? now : old);
    Files.writeString(folder.resolve(difference.kind().replace(' ', '_') + ".txt"), shortest);
  }

  /** The scripts, by the kind of their difference. */
  synchronized Map<String, String> findings() {
    return new TreeMap<>(findings);
  }

  synchronized void write() throws IOException {
    StringBuilder text = new StringBuilder();
    text.append(
        "%d sequences, %d requests, %d APIs, %d versions, %d error codes%n"
            .formatted(
                sequences,
                requests.values().stream().mapToInt(it -> it).sum(),
                requests.size(),
                reached.size(),
                errors.values().stream().flatMap(Set::stream).distinct().count()));
    text.append("Differences that are not listed: " + findings.keySet() + "\n");
    text.append("Differences that a slower replay did not show: " + passing + "\n");
    text.append("Sequences that ended at a difference in state: " + endings + "\n");
    text.append(
        "Not reached: " + served.stream().filter(it -> !reached.contains(it)).toList() + "\n\n");
    requests.forEach((api, count) -> text.append(api + " " + count + " " + errors.get(api) + "\n"));
    Files.writeString(folder.resolve("report"), text);
  }
}
