package io.barnabas.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Checks that the product's packages form no cycle. Only the client library has exceptions, which
 * are in {@link #LIST}, and each of them must still close a cycle.
 */
final class CycleRule {
  static final Path LIST = Path.of("build/tidy/package-cycles.txt");

  /** Each import, with its first occurrence. */
  private final Map<PackageImport, Finding> imports = new TreeMap<>();

  CycleRule(List<JavaSource> sources) {
    for (JavaSource source : sources) {
      if (!source.isTest()
          && source.file().toString().matches("(core|io|client|broker|web|app|adapters)/.*")) {
        PackageImport.in(source)
            .forEach((it, line) -> imports.putIfAbsent(it, new Finding(source.file(), line, "")));
      }
    }
  }

  List<Finding> check(String list) {
    List<String> lines = list.lines().toList();
    List<PackageImport> known = entries(lines);
    List<Finding> findings = new ArrayList<>();
    List<PackageImport> rest = without(known);
    PackageGraph graph = new PackageGraph(rest);
    for (PackageImport closing : PackageGraph.feedback(rest)) {
      Finding place = Objects.requireNonNull(imports.get(closing));
      String cycle = String.join(" -> ", graph.cycleOf(closing));
      findings.add(
          new Finding(place.file(), place.line(), closing + " is part of the cycle " + cycle));
    }
    Set<PackageImport> needed = needed(known);
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i);
      PackageImport entry = entry(line);
      if (entry != null) {
        if (!needed.contains(entry)) {
          findings.add(new Finding(LIST, i + 1, entry + " is gone or closes no cycle"));
        }
      } else if (!line.isBlank() && !line.startsWith("#")) {
        findings.add(new Finding(LIST, i + 1, "expected an import of the client library: " + line));
      }
    }
    return findings;
  }

  /**
   * Returns the listed imports that still close a cycle. If either of two entries would suffice,
   * the earlier entry is kept.
   */
  private Set<PackageImport> needed(List<PackageImport> known) {
    PackageGraph graph = new PackageGraph(without(known));
    Set<PackageImport> needed = new TreeSet<>();
    for (PackageImport entry : known.reversed()) {
      if (imports.containsKey(entry)) {
        if (graph.cycleOf(entry).isEmpty()) {
          graph.add(entry);
        } else {
          needed.add(entry);
        }
      }
    }
    return needed;
  }

  private List<PackageImport> without(List<PackageImport> known) {
    Set<PackageImport> listed = new HashSet<>(known);
    return imports.keySet().stream().filter(it -> !listed.contains(it)).toList();
  }

  private static List<PackageImport> entries(List<String> lines) {
    return lines.stream().map(CycleRule::entry).filter(Objects::nonNull).toList();
  }

  private static @Nullable PackageImport entry(String line) {
    return line.matches("client\\b.*") ? PackageImport.parse(line) : null;
  }
}
