package io.barnabas.tidy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The files that may exceed the size limit, each with its reason. */
final class LongFiles {
  static final Path LIST = Path.of("build/tidy/long-files.txt");

  private final List<Entry> entries = new ArrayList<>();

  private record Entry(int line, Path file, String reason) {}

  /**
   * @param list lines of the form {@code path: reason}, and comments
   */
  LongFiles(String list) {
    List<String> lines = list.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      if (!lines.get(i).isBlank() && !lines.get(i).startsWith("#")) {
        String[] parts = lines.get(i).split(":", 2);
        entries.add(new Entry(i + 1, Path.of(parts[0].strip()), parts.length < 2 ? "" : parts[1]));
      }
    }
  }

  boolean contains(Path file) {
    return entries.stream().anyMatch(entry -> entry.file().equals(file));
  }

  /** Finds entries without a reason, and those whose file is gone or within the limit. */
  List<Finding> check(List<JavaSource> sources) {
    List<Path> needed = sources.stream().filter(SizeRule::isLong).map(JavaSource::file).toList();
    List<Finding> findings = new ArrayList<>();
    for (Entry entry : entries) {
      if (!needed.contains(entry.file())) {
        findings.add(
            new Finding(LIST, entry.line(), entry.file() + " is gone or within the limit"));
      } else if (entry.reason().isBlank()) {
        findings.add(new Finding(LIST, entry.line(), entry.file() + " has no reason"));
      }
    }
    return findings;
  }
}
