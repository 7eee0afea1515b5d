package io.barnabas.console.sql;

import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.message.TopicScan;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Schemas;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes a query's complete result as CSV, with no text truncation and no default row limit. */
public final class QueryCsv implements TopicScan.Visitor {
  private final Query query;
  private final Decoding decoding;
  private final Result result;
  private final OutputStream out;

  private QueryCsv(Query query, Decoding decoding, OutputStream out) {
    this.query = query;
    this.decoding = decoding;
    this.result = Result.of(query, Shown.WHOLE);
    this.out = out;
  }

  /**
   * Responds with the query's result as a CSV download.
   *
   * @throws BadRequestException if the query can't be parsed
   */
  public static Answer of(Clients clients, Request request, Schemas schemas) {
    Query query;
    try {
      query = QueryRun.queryOf(request);
    } catch (BrokenQueryException e) {
      throw new BadRequestException(e.getMessage() + " (at character " + e.at() + ")");
    }
    return Answer.export(
        query.topic() + "-query.csv",
        out ->
            clients.run(
                client ->
                    TopicScan.run(
                        client,
                        query.topic(),
                        Bounds.of(query.where()),
                        new QueryCsv(query, schemas.decodingOf(query.topic(), request), out))));
  }

  @Override
  public void visit(ConsumerRecord<ByteBuffer, ByteBuffer> message) {
    MessageRow row = new MessageRow(message, decoding, new QueryWarnings());
    boolean holds = Evaluation.holds(query.where(), row);
    requireDecoded(row, true);
    if (holds) {
      result.add(row);
      requireDecoded(row, false);
    }
  }

  /**
   * Fails on a payload that can't be decoded. The page would show a warning, but a CSV file has no
   * place for one.
   */
  private static void requireDecoded(MessageRow row, boolean isCompared) {
    row.whyUnresolved(isCompared)
        .ifPresent(
            reason -> {
              throw new BadRequestException("the result would be incomplete: " + reason);
            });
  }

  @Override
  public boolean wantsMore(long newestLeftMs) {
    return !result.isComplete(newestLeftMs);
  }

  @Override
  public void progress(TopicScan.Progress progress) throws IOException {
    if (progress.isOver()) {
      Csv csv = new Csv(out, query.items().stream().map(Query.Item::name).toList());
      for (List<@Nullable Object> row : result.rows()) {
        csv.row(
            IntStream.range(0, row.size())
                .mapToObj(at -> cell(row.get(at), query.items().get(at)))
                .toList());
      }
    }
  }

  private static @Nullable Object cell(@Nullable Object value, Query.Item item) {
    return (item.value().isTime() && value instanceof Long timeMs)
        ? Instant.ofEpochMilli(timeMs)
        : value;
  }
}
