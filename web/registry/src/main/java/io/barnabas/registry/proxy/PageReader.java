package io.barnabas.registry.proxy;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpJson;
import io.barnabas.registry.http.HttpLimits;
import io.barnabas.registry.http.MemoryPool;
import java.util.Optional;

/**
 * Reads pages within the memory limit. Fetching and sending draw on different pools, and a small
 * page on neither, so a slow client holds up only other large pages.
 */
final class PageReader {
  /** A page of this size needs no lease: the number of connections bounds them. */
  static final int SMALL_BYTES = 32 << 10;

  /** A fetch, its copy, and the JSON made of it. */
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

  /** Where a page begins, and how long it may be. */
  record Range(TopicView topic, int partition, long offset, int maxCount, int maxBytes) {}

  /** A page, whose lease is closed when it is sent. */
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
    // Those who wait must hold nothing, so the page is read again.
    page.lines().clear();
    return fetchUnder(sending.take(Math.max(bytes, range.maxBytes())), caller, options, range);
  }

  /** For a stream that is behind: a large page if there is memory now, or else the small one. */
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
