package io.barnabas.console.sql;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Has a row for each message; the newest ones, where no order is wanted. */
final class Listing implements Result {
  private static final List<Query.Order> NEWEST_FIRST =
      List.of(
          new Query.Order(Column.TIME, true),
          new Query.Order(Column.OFFSET, true),
          new Query.Order(Column.PARTITION, false));

  private final Query query;
  private final Sorting sorting;

  private final int limit;

  Listing(Query query, Shown shown) {
    this.query = query;
    this.limit = Objects.requireNonNullElse(query.limit(), shown.defaultRows());
    // One more row tells whether the default leaves any out.
    int kept = query.limit() == null ? limit + 1 : limit;
    this.sorting =
        new Sorting(query.orders().isEmpty() ? NEWEST_FIRST : query.orders(), kept, shown);
  }

  @Override
  public void add(MessageRow message) {
    sorting.add(message, query.items());
  }

  @Override
  public List<List<@Nullable Object>> rows(QueryWarnings caveats) {
    return sorting.rows().stream().limit(limit).toList();
  }

  @Override
  public boolean isTruncated() {
    return sorting.size() > limit;
  }

  @Override
  public boolean isComplete(long newestLeftMs) {
    return limit == 0
        || (query.orders().isEmpty()
            && sorting.lastKey() instanceof Long oldestMs
            && oldestMs >= newestLeftMs);
  }
}
