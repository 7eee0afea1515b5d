package io.barnabas.cli;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** Rows under titles, in columns as wide as their longest word, with a tab after each. */
public final class TabTable {
  private final List<List<String>> rows = new ArrayList<>();

  public TabTable(String... titles) {
    rows.add(List.of(titles));
  }

  public void add(Object... row) {
    rows.add(List.of(row).stream().map(String::valueOf).toList());
  }

  public void print(PrintStream out) {
    int[] widths = IntStream.range(0, rows.getFirst().size()).map(this::width).toArray();
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.size(); column++) {
        String word = row.get(column);
        line.append(word).append(" ".repeat(widths[column] - word.length())).append('\t');
      }
      out.println(line);
    }
  }

  private int width(int column) {
    return rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
  }
}
