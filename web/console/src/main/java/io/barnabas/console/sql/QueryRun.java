package io.barnabas.console.sql;

import io.barnabas.client.Cluster;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.message.TopicScan;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.schema.Undecoded;
import io.barnabas.console.web.EventStream;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Answers a query, with the rows so far from time to time. */
public final class QueryRun implements TopicScan.Visitor {
  /** What a browser takes for the number that it is. */
  private static final long MAX_EXACT = 1L << 53;

  /** Of a result that is still growing, and is sent again and again. */
  private static final int INTERIM_ROWS = 100;

  private final QueryWarnings caveats = new QueryWarnings();
  private final Query query;
  private final Decoding decoding;
  private final Result result;
  private final EventStream events;

  private QueryRun(Query query, Decoding decoding, EventStream events) {
    this.query = query;
    this.decoding = decoding;
    this.result = Result.of(query);
    this.events = events;
  }

  /** What is told of a column: its name, and whether it has times. */
  record Title(String name, boolean isTime) {}

  /**
   * Why a query can't be answered.
   *
   * @param at the character where it breaks
   */
  record Broken(String message, int at) {}

  /**
   * The rows so far.
   *
   * @param progress how much has been read for them
   * @param isTruncated whether there are more rows, though the query has no limit
   */
  record Rows(
      List<List<@Nullable Object>> rows,
      TopicScan.Progress progress,
      boolean isTruncated,
      Map<QueryWarnings.Kind, Long> caveats,
      Undecoded undecoded) {}

  /**
   * Answers until all has been read, or the visitor is gone.
   *
   * @throws IOException in the latter case
   */
  public static void run(Cluster cluster, Request request, Schemas schemas, EventStream events)
      throws IOException {
    try {
      Query query = queryOf(request);
      QueryRun run = new QueryRun(query, schemas.decodingOf(query.topic(), request), events);
      events.tell("columns", query.items().stream().map(QueryRun::titleOf).toList());
      TopicScan.run(cluster, query.topic(), Bounds.of(query.where()), run);
    } catch (BrokenQueryException e) {
      events.tell("broken", new Broken(String.valueOf(e.getMessage()), e.at()));
    }
  }

  /** The topic that a request's query reads; empty for a broken one, which reads none. */
  public static Optional<String> topicOf(Request request) {
    try {
      return Optional.of(queryOf(request).topic());
    } catch (BrokenQueryException e) {
      return Optional.empty();
    }
  }

  static Query queryOf(Request request) {
    return QueryParser.parse(request.text("query"), zone(request.text("zone")));
  }

  private static ZoneId zone(String name) {
    try {
      return name.isEmpty() ? ZoneId.systemDefault() : ZoneId.of(name);
    } catch (DateTimeException e) {
      return ZoneId.systemDefault();
    }
  }

  private static Title titleOf(Query.Item item) {
    return new Title(item.name(), item.value().isTime());
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    MessageRow row = new MessageRow(message, decoding, caveats);
    if (Evaluation.holds(query.where(), row)) {
      result.add(row);
    }
  }

  @Override
  public boolean wantsMore(long newestLeftMs) {
    return !result.isComplete(newestLeftMs);
  }

  @Override
  public void progress(TopicScan.Progress progress) throws IOException {
    List<List<@Nullable Object>> rows =
        result.rows(progress.isOver() ? caveats : new QueryWarnings());
    int count = progress.isOver() ? rows.size() : INTERIM_ROWS;
    events.tell(
        "rows",
        new Rows(
            rows.stream().limit(count).map(QueryRun::exact).toList(),
            progress,
            result.isTruncated(),
            caveats.counts(),
            caveats.undecoded()));
  }

  /** Numbers that a browser would round are told as texts. */
  private static List<@Nullable Object> exact(List<@Nullable Object> row) {
    List<@Nullable Object> exact = new ArrayList<>();
    for (Object value : row) {
      boolean isRounded =
          (value instanceof Long number && (number > MAX_EXACT || number < -MAX_EXACT))
              || (value instanceof BigDecimal decimal
                  && (decimal.precision() > 15 || decimal.scale() < 0 || decimal.scale() > 300));
      exact.add(isRounded ? value.toString() : value);
    }
    return exact;
  }
}
