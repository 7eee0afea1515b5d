package io.barnabas.broker.handler;

import io.barnabas.broker.request.Call;
import io.barnabas.metadata.config.ConfigEntry;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.primitive.MessageWriter;
import java.util.HashMap;
import java.util.Map;

/** Keeps the entries of one DescribeConfigs response within the heap. Equal ones are shared. */
final class DescribedConfigs {
  private static final int HEAP_BYTES_PER_RESPONSE_BYTE = 6;

  private final ConfigEntryAnswer form;
  private final short version;
  private final Map<ConfigEntry, Sized> known = new HashMap<>();
  private long freeBytes;

  DescribedConfigs(Call<DescribeConfigsRequest> call) {
    version = call.version();
    form = ConfigEntryAnswer.of(call.request(), version);
    freeBytes = call.shard().budget().heapBytes() / HEAP_BYTES_PER_RESPONSE_BYTE;
  }

  private record Sized(DescribeConfigsResourceResult result, long bytes) {}

  /**
   * @throws RefusedException if the response is full
   */
  DescribeConfigsResourceResult of(ConfigEntry entry) {
    Sized sized = known.computeIfAbsent(entry, this::measure);
    freeBytes -= sized.bytes();
    if (freeBytes < 0) {
      throw new RefusedException(
          ErrorCode.POLICY_VIOLATION,
          "The response is too large: describe fewer resources at once.");
    }
    return sized.result();
  }

  private Sized measure(ConfigEntry entry) {
    DescribeConfigsResourceResult result = form.of(entry);
    MessageWriter out = new MessageWriter();
    result.write(out, version);
    return new Sized(result, out.toOutbound().sizeBytes());
  }
}
