package io.barnabas.console.web;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The part of a list that a request asks for with {@code search}, {@code sort}, {@code down},
 * {@code page} and {@code rows}.
 */
public final class Paging {
  private static final int DEFAULT_ROWS = 50;
  private static final int MAX_ROWS = 200;

  private final Request request;

  /** The words of the search, each split at its wildcards. */
  private final List<String[]> words;

  /** One page of a list that has {@code total} matching rows. */
  public record Page<T>(int total, List<T> rows) {
    public <R> Page<R> map(Function<T, R> mapping) {
      return new Page<>(total, rows.stream().map(mapping).toList());
    }
  }

  public Paging(Request request) {
    this.request = request;
    String search = request.text("search").strip().toLowerCase(Locale.ROOT);
    this.words =
        isWanted()
            ? Stream.of(search.split("[\\s\\p{Z}]+")).map(word -> word.split("\\*")).toList()
            : List.<String[]>of(new String[] {search});
  }

  /**
   * Whether the request asks for paging with {@code rows}. Without it, routes that predate paging
   * keep their old response format.
   */
  public boolean isWanted() {
    return !request.text("rows").isEmpty();
  }

  /** Whether the text contains every word of the search, ignoring case; {@code *} is a wildcard. */
  public boolean matches(String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    for (String[] parts : words) {
      int from = 0;
      for (String part : parts) {
        int at = lower.indexOf(part, from);
        if (at < 0) {
          return false;
        }
        from = at + part.length();
      }
    }
    return true;
  }

  /** Sorts by the requested column. Equal rows keep their order. */
  public <T> Stream<T> sorted(Stream<T> rows, Map<String, Comparator<T>> columns) {
    String column = request.text("sort");
    Comparator<T> order = columns.get(column);
    if (order == null && !column.isEmpty()) {
      throw new BadRequestException("unknown sort column " + column);
    }
    return order == null ? rows : rows.sorted(request.flag("down") ? order.reversed() : order);
  }

  /** Returns the requested page of rows that are already filtered and sorted. */
  public <T> Page<T> page(Stream<T> rows) {
    List<T> all = rows.toList();
    long size = Math.clamp(request.number("rows", DEFAULT_ROWS), 1, MAX_ROWS);
    long skipped = size * Math.clamp(request.number("page", 0), 0, Integer.MAX_VALUE);
    return new Page<>(all.size(), all.stream().skip(skipped).limit(size).toList());
  }

  /** Filters by each row's text, sorts, and returns the requested page. */
  public <T> Page<T> page(
      Stream<T> rows, Function<T, String> text, Map<String, Comparator<T>> columns) {
    return page(sorted(rows.filter(row -> matches(text.apply(row))), columns));
  }
}
