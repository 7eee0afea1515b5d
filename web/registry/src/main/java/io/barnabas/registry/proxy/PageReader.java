package io.barnabas.registry.proxy;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.registry.http.HttpLimits;
import io.barnabas.registry.http.MemoryPool;
import java.util.Optional;

/**
 * Reads pages of records within the memory limit. Fetching and sending use separate pools, and
 * small pages are sent without a lease, so a slow client delays only other large pages.
 */
final class PageReader {
  /**
   * Pages up to this size are sent without a lease, because the connection limit bounds their
   * total.
   */
  static final int SMALL_BYTES = 32 << 10;

  /** The estimated memory per fetched byte, for the response, its copy and the rendered JSON. */
  private static final int BYTES_PER_PAGE_BYTE = 4;

  private static final int LEAST_FETCH_BYTES = 1 << 20;
  private static final int CATCH_UP_BYTES = 512 << 10;

  private final PartitionLeaders leaders;
  private final ProxySchemas schemas;
  private final int maxRecordBytes;
  private final HttpJson json;
  private final MemoryPool fetching;
  private final MemoryPool sending;
  private final MemoryPool catchingUp;

  /** The start offset and size limits of a page. */
  record Range(TopicView topic, int partition, long offset, int maxCount, int maxBytes) {}

  /** A page and its memory lease, which must be closed after the page is sent. */
  record Held(Page page, MemoryPool.Lease lease) {}

  PageReader(PartitionLeaders leaders, ProxySchemas schemas, HttpLimits limits) {
    this.leaders = leaders;
    this.schemas = schemas;
    maxRecordBytes = limits.bodyBytes();
    json = new HttpJson(limits.jsonTokens());
    fetching = new MemoryPool("fetches", limits.memoryBytes() / 8, limits.queueTime());
    sending = new MemoryPool("responses", limits.memoryBytes() / 16, limits.queueTime());
    catchingUp = new MemoryPool("streams", limits.memoryBytes() / 16, limits.queueTime());
  }

  Held read(Caller caller, ReadOptions options, Range range) {
    Page page = fetch(caller, options, range);
    long bytes = page.bytes() > SMALL_BYTES ? page.bytes() : 0;
    Optional<MemoryPool.Lease> free = sending.tryTake(bytes);
    if (free.isPresent()) {
      return new Held(page, free.get());
    }
    // A request must hold no memory while it waits, so drop the page and fetch it again afterwards.
    page.lines().clear();
    return fetchUnder(sending.take(Math.max(bytes, range.maxBytes())), caller, options, range);
  }

  /**
   * Reads a page for a lagging stream. The page is large if memory is free right now, and small
   * otherwise.
   */
  Held readAhead(Caller caller, ReadOptions options, Range small) {
    Range large =
        new Range(
            small.topic(), small.partition(), small.offset(), small.maxCount(), CATCH_UP_BYTES);
    return catchingUp
        .tryTake(CATCH_UP_BYTES)
        .map(lease -> fetchUnder(lease, caller, options, large))
        .orElseGet(() -> read(caller, options, small));
  }

  private Held fetchUnder(MemoryPool.Lease lease, Caller caller, ReadOptions options, Range range) {
    try {
      return new Held(fetch(caller, options, range), lease);
    } catch (RuntimeException | Error e) {
      lease.close();
      throw e;
    }
  }

  private Page fetch(Caller caller, ReadOptions options, Range range) {
    Page page =
        new Page(
            new TopicPartition(range.topic().name(), range.partition()),
            range.offset(),
            range.maxCount(),
            range.maxBytes());
    try (MemoryPool.Lease _ =
        fetching.take(Math.max(LEAST_FETCH_BYTES, (long) BYTES_PER_PAGE_BYTE * range.maxBytes()))) {
      page.fill(
          leaders.fetch(
              range.topic(),
              range.partition(),
              range.offset(),
              range.maxBytes(),
              options.readCommitted()),
          new RecordRenderer(caller, options, schemas, json, maxRecordBytes));
    }
    return page;
  }
}
