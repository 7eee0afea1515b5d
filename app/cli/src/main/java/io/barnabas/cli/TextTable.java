package io.barnabas.cli;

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
public final class TextTable<T> {
  private static final String NOTHING = "-";

  private final List<T> rows;
  private final List<List<String>> columns = new ArrayList<>();

  public TextTable(Collection<T> rows) {
    this.rows = List.copyOf(rows);
  }

  /**
   * Adds a column.
   *
   * @param width the least it has; 0 for one that ends a line without spaces
   * @param cell gives null where a row has nothing to show
   */
  public TextTable<T> column(String title, int width, Function<T, @Nullable Object> cell) {
    List<String> words = new ArrayList<>();
    rows.forEach(row -> words.add(Objects.toString(cell.apply(row), NOTHING)));
    int longest = words.stream().mapToInt(String::length).max().orElse(0);
    int padded = width == 0 ? 0 : Math.max(width, longest);
    words.addFirst(title);
    words.replaceAll(word -> word + " ".repeat(Math.max(0, padded - word.length())));
    columns.add(words);
    return this;
  }

  /** Adds a column for {@link #printTabbed}, which finds the widths itself. */
  public TextTable<T> column(String title, Function<T, @Nullable Object> cell) {
    return column(title, 0, cell);
  }

  public void print(PrintStream out) {
    for (int i = 0; i <= rows.size(); i++) {
      out.println(String.join(" ", line(i)));
    }
  }

  /** Prints in the layout of {@link TabTable}. */
  public void printTabbed(PrintStream out) {
    TabTable table = new TabTable(line(0));
    for (int i = 1; i <= rows.size(); i++) {
      table.add((Object[]) line(i));
    }
    table.print(out);
  }

  private String[] line(int number) {
    return columns.stream().map(words -> words.get(number)).toArray(String[]::new);
  }
}
