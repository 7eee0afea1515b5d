package io.barnabas.cli.rehearsal;

import io.barnabas.client.consume.SingleFetch;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.protocol.message.FetchRequest;
import io.barnabas.protocol.message.FetchResponse;

/** Requests for one partition, outside of a session unless one is set, and their answers. */
final class Fetched {
  private static final int MAX_WAIT_MS = 500;

  private Fetched() {}

  static FetchRequest request(TopicView topic, int partition, long offset, int maxBytes) {
    return SingleFetch.request(topic, partition, offset, maxBytes)
        .minBytes(1)
        .maxWaitMs(MAX_WAIT_MS);
  }

  static int errorCode(FetchResponse response) {
    return response.errorCode() != 0 ? response.errorCode() : answer(response).errorCode();
  }

  static long highWatermark(FetchResponse response) {
    return answer(response).highWatermark();
  }

  private static FetchResponse.PartitionData answer(FetchResponse response) {
    return response.responses().getFirst().partitions().getFirst();
  }
}
