package io.barnabas.conformance.answers;

import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Expands the patterns of {@code requests.txt}, which describes their form. */
final class Grammar {
  private static final Pattern NAME = Pattern.compile("\\w+");
  private static final int ONE_SLIP_IN = 14;

  private final Map<String, List<String>> rules = new HashMap<>();
  private final Random random;

  Grammar(Random random) throws IOException {
    this.random = random;
    List<String> alternatives = new ArrayList<>();
    for (String line : Files.readAllLines(SweepCluster.FOLDER.resolve("requests.txt"))) {
      if (line.startsWith("  ")) {
        alternatives.add(line.strip());
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        String[] parts = line.split(" = ?", 2);
        alternatives = new ArrayList<>(parts[1].isEmpty() ? List.of() : List.of(parts[1]));
        rules.put(parts[0], alternatives);
      }
    }
  }

  void set(String name, Object value) {
    rules.put(name, List.of(value.toString()));
  }

  List<String> alternatives(String name) {
    return Objects.requireNonNull(rules.get(name), name);
  }

  String expand(String pattern) {
    StringBuilder text = new StringBuilder();
    int at = 0;
    while (at < pattern.length()) {
      char next = pattern.charAt(at++);
      if (next == '$') {
        Matcher name = NAME.matcher(pattern);
        name.find(at);
        text.append(expand(oneOf(alternatives(name.group()))));
        at = name.end();
      } else if (next == '(' || next == '<') {
        String inner = split(pattern.substring(at), next == '(' ? ')' : '>').getFirst();
        text.append(next == '(' ? choose(inner) : repeat(inner));
        at += inner.length() + 1;
      } else {
        text.append(next);
      }
    }
    return text.toString();
  }

  private String choose(String choices) {
    List<String> usualAndRare = split(choices, '!');
    String side =
        random.nextInt(ONE_SLIP_IN) == 0 ? usualAndRare.getLast() : usualAndRare.getFirst();
    return expand(oneOf(split(side, '|')));
  }

  private String repeat(String nameAndBody) {
    String[] parts = nameAndBody.split(": ", 2);
    List<String> rule = alternatives(parts[0]);
    List<String> values =
        Stream.generate(() -> expand(oneOf(rule))).limit(1 + random.nextInt(3)).distinct().toList();
    List<String> texts = new ArrayList<>();
    for (String value : values) {
      set(parts[0], value);
      texts.add(expand(parts[1]));
    }
    rules.put(parts[0], rule);
    return String.join(", ", texts);
  }

  /** Splits the text at the separators that are outside brackets. */
  private static List<String> split(String text, char separator) {
    List<String> parts = new ArrayList<>();
    int depth = 0;
    int start = 0;
    for (int at = 0; at < text.length(); at++) {
      char next = text.charAt(at);
      if (depth == 0 && next == separator) {
        parts.add(text.substring(start, at));
        start = at + 1;
      } else if (next == '(' || next == '<') {
        depth++;
      } else if (next == ')' || next == '>') {
        depth--;
      }
    }
    parts.add(text.substring(start));
    return parts;
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
