package io.barnabas.console.message;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.console.schema.Decoding;
import io.barnabas.console.schema.Undecoded;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The messages that an export has: those that a list or search with the same parameters would find.
 *
 * @param text null for no search
 */
record Export(
    TopicOffsets offsets,
    ScanRange range,
    Isolation isolation,
    @Nullable SearchText text,
    boolean skipsUndecoded) {
  /** Throws {@link ClientException} if a part of the topic is unavailable. */
  static Export of(Cluster cluster, Request request, Decoding decoding) {
    Isolation isolation = Isolation.of(request);
    ScanRange range = Search.start(request).orElse(ScanRange.ALL);
    TopicOffsets offsets =
        new TopicOffsets(
            cluster, request.name("topic"), TopicOffsets.chosen(cluster, request), isolation);
    if (range.sinceMs() >= 0) {
      offsets.skipTo(range.sinceMs());
    }
    offsets.requireAll();
    String text = request.text("text");
    return new Export(
        offsets,
        range,
        isolation,
        text.isEmpty() ? null : new SearchText(decoding, request.text("in"), text),
        request.flag("skipUndecoded"));
  }

  void writeTo(Cluster cluster, Transfer.Sink sink) throws IOException {
    PartitionReader reader = new PartitionReader(cluster, isolation);
    PartitionReader.Visitor visitor =
        (record, _) -> {
          try {
            if (text == null || text.isIn(record)) {
              sink.write(record);
            }
            return true;
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        };
    try {
      for (TopicPartition it : offsets.available()) {
        long from = Math.max(range.from(), offsets.start(it));
        if (from < offsets.end(it)) {
          reader.read(it, from, offsets.end(it), visitor);
        }
      }
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
    Undecoded undecoded = text == null ? Undecoded.NONE : text.undecoded();
    if (undecoded.count() > 0 && !skipsUndecoded) {
      throw new BadRequestException(
          "matches may be missing, because %d keys or values were not decoded: %s. Add skipUndecoded=true to accept that"
              .formatted(undecoded.count(), undecoded.reason()));
    }
  }
}
