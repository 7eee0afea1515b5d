package io.barnabas.broker.handler;

import io.barnabas.broker.request.Call;
import io.barnabas.config.ConfigEntry;
import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigSource;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsSynonym;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the entries of one DescribeConfigs response within a heap limit. Equal entries share one
 * object.
 */
final class DescribedConfigs {
  private static final int HEAP_BYTES_PER_RESPONSE_BYTE = 6;

  private final DescribeConfigsRequest request;
  private final short version;
  private final Map<ConfigEntry, Sized> known = new HashMap<>();
  private long freeBytes;

  DescribedConfigs(Call<DescribeConfigsRequest> call) {
    version = call.version();
    request = call.request();
    freeBytes = call.shard().budget().heapBytes() / HEAP_BYTES_PER_RESPONSE_BYTE;
  }

  private record Sized(DescribeConfigsResourceResult result, long bytes) {}

  /** Throws {@link RefusedException} if the response would be too large. */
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
    DescribeConfigsResourceResult result = resultOf(entry);
    MessageWriter out = new MessageWriter();
    result.write(out, version);
    return new Sized(result, out.toOutbound().sizeBytes());
  }

  private DescribeConfigsResourceResult resultOf(ConfigEntry entry) {
    return new DescribeConfigsResourceResult()
        .name(entry.name())
        .value(entry.value())
        .readOnly(entry.readOnly())
        // Later versions replace isDefault with configSource.
        .isDefault(version == 0 && entry.source() == ConfigSource.DEFAULT_CONFIG)
        .configSource(entry.source().id())
        .isSensitive(entry.key().isSensitive())
        .synonyms(request.includeSynonyms() ? synonyms(entry) : List.of())
        .configType(entry.key().type().id())
        .documentation(request.includeDocumentation() ? documentation(entry.key()) : null);
  }

  private static String documentation(ConfigKey key) {
    return key.used()
        ? key.documentation()
        : key.documentation() + " In Barnabas " + key.support() + ".";
  }

  private static List<DescribeConfigsSynonym> synonyms(ConfigEntry entry) {
    return entry.synonyms().stream()
        .map(
            synonym ->
                new DescribeConfigsSynonym()
                    .name(synonym.name())
                    .value(synonym.value())
                    .source(synonym.source().id()))
        .toList();
  }
}
