package io.barnabas.schema.protobuf;

import io.barnabas.schema.limit.Limits;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Flattens printed options, so that {@code (a).b = 1} and {@code (a) = { b: [1.0] }} are equal. */
final class OptionFlattener {
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\[[\\w./]++]:|[{}\\[\\]]|[^\\s{}\\[\\],\"]++");
  private static final Pattern DECIMAL =
      Pattern.compile("-?\\d{1,40}(\\.\\d{0,40})?([eE][-+]?\\d{1,3})?");
  private static final Pattern HEX = Pattern.compile("0[xX]\\p{XDigit}{1,16}");

  private final List<Map.Entry<String, String>> leaves = new ArrayList<>();
  private long characters;

  private OptionFlattener() {}

  /**
   * Each scalar as {@code path = value}, sorted by path. The values of one path keep their order.
   */
  static List<String> of(List<String> options) {
    OptionFlattener all = new OptionFlattener();
    for (String option : options) {
      String[] parts = option.split(" = ", 2);
      all.collect(
          parts[0],
          new ArrayDeque<>(TOKEN.matcher(parts[1]).results().map(MatchResult::group).toList()));
    }
    return all.leaves.stream()
        .sorted(Map.Entry.comparingByKey())
        .map(it -> it.getKey() + " = " + it.getValue())
        .toList();
  }

  private void collect(String path, Queue<String> tokens) {
    characters += path.length();
    if (characters > Limits.MAX_CHARACTERS) {
      throw new IllegalArgumentException("the paths of its options are too long");
    }
    String token = tokens.isEmpty() ? "" : tokens.remove();
    if (token.equals("{") || token.equals("[")) {
      while (!tokens.isEmpty() && !List.of("}", "]").contains(tokens.element())) {
        collect(token.equals("{") ? path + "." + tokens.remove().replace(":", "") : path, tokens);
      }
      tokens.poll();
    } else {
      leaves.add(Map.entry(path, scalar(token)));
    }
  }

  private static String scalar(String token) {
    String text =
        HEX.matcher(token).matches() ? new BigInteger(token.substring(2), 16).toString() : token;
    return DECIMAL.matcher(text).matches()
        ? new BigDecimal(text).stripTrailingZeros().toString()
        : text;
  }
}
