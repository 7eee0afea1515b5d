package io.barnabas.console.sql;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Takes the messages for which a query's condition holds, and has the rows at any time. */
interface Result {
  static Result of(Query query) {
    return of(query, Shown.PREVIEW);
  }

  static Result of(Query query, Shown shown) {
    List<Expression> groups = query.groups();
    return groups == null ? new Listing(query, shown) : new Grouping(query, groups, shown);
  }

  void add(MessageRow message);

  /** In the query's order. */
  List<List<@Nullable Object>> rows(QueryWarnings caveats);

  default List<List<@Nullable Object>> rows() {
    return rows(new QueryWarnings());
  }

  /** Whether rows are left out although the query has no limit. */
  boolean isTruncated();

  /**
   * Whether older messages change nothing any more.
   *
   * @param newestLeftMs those that are left are not newer
   */
  boolean isComplete(long newestLeftMs);
}
