package io.barnabas.cli.performance;

import java.io.PrintStream;
import java.util.Map;
import java.util.TreeMap;

/** Prints what {@code --print-metrics} asks for, with Kafka's names and layout. */
final class MetricTable {
  private MetricTable() {}

  static void print(PrintStream out, String group, String clientId, Map<String, Long> totals) {
    Map<String, Long> named = new TreeMap<>();
    totals.forEach(
        (name, total) -> named.put("%s:%s:{client-id=%s}".formatted(group, name, clientId), total));
    String name = "%-" + named.keySet().stream().mapToInt(String::length).max().orElseThrow() + "s";
    out.printf("%n" + name + "   Value%n", "Metric Name");
    named.forEach((key, total) -> out.printf(name + " : %d.000%n", key, total));
  }
}
