package io.barnabas.conformance.release;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The public Java API.
 *
 * @param names the qualified names of its top-level types
 */
record PublicTypes(Set<String> names) {
  private static final Pattern QUOTED = Pattern.compile("(?<=`)[\\w.]+(?=`)");

  /** Reads the manual's table, which has a row for each package. */
  static PublicTypes of(Path page) throws IOException {
    Set<String> names = new TreeSet<>();
    for (String line : Files.readAllLines(page)) {
      if (line.startsWith("| `io.barnabas.")) {
        List<String> row = QUOTED.matcher(line).results().map(MatchResult::group).toList();
        row.stream().skip(1).forEach(type -> names.add(row.getFirst() + "." + type));
      }
    }
    return new PublicTypes(names);
  }

  /** Takes a binary or an internal name. A nested type counts as its top-level type. */
  boolean contains(String name) {
    return names.contains(name.replace('/', '.').replaceFirst("\\$.*", ""));
  }

  /** Returns the types of Barnabas that a descriptor, signature or source names, and this lacks. */
  List<String> missingFrom(String text) {
    return Pattern.compile("io[./]barnabas([./][a-z]\\w*)+[./][A-Z]\\w*")
        .matcher(text)
        .results()
        .map(MatchResult::group)
        .filter(name -> !contains(name))
        .toList();
  }
}
