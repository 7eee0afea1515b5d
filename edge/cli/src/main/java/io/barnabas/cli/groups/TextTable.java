package io.barnabas.cli.groups;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Lines of words in columns, which begin below the column's title. A column is as wide as its
 * longest word, and at least as wide as in Kafka's tool.
 */
final class TextTable<T> {
  private static final String NOTHING = "-";

  private final List<T> rows;
  private final List<List<String>> columns = new ArrayList<>();

  TextTable(Collection<T> rows) {
    this.rows = List.copyOf(rows);
  }

  /**
   * Adds a column.
   *
   * @param width the least it has; 0 for one that ends a line without spaces
   * @param cell gives null where a row has nothing to show
   */
  TextTable<T> column(String title, int width, Function<T, @Nullable Object> cell) {
    List<String> words = new ArrayList<>();
    rows.forEach(row -> words.add(Objects.toString(cell.apply(row), NOTHING)));
    int longest = words.stream().mapToInt(String::length).max().orElse(0);
    int padded = width == 0 ? 0 : Math.max(width, longest);
    words.addFirst(title);
    words.replaceAll(word -> word + " ".repeat(Math.max(0, padded - word.length())));
    columns.add(words);
    return this;
  }

  void print(PrintStream out) {
    for (int i = 0; i <= rows.size(); i++) {
      int line = i;
      out.println(String.join(" ", columns.stream().map(words -> words.get(line)).toList()));
    }
  }
}
