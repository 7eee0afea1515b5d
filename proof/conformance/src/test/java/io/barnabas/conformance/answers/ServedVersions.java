package io.barnabas.conformance.answers;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.wire.Requests;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The APIs that a broker serves; as a file, a line for each: {@code Fetch 4 18}. */
record ServedVersions(Map<ApiKey, Range> ranges) {
  /** The lowest and the highest version. */
  record Range(short lowest, short highest) {}

  static ServedVersions of(Broker broker) throws IOException {
    Map<ApiKey, Range> ranges = new EnumMap<>(ApiKey.class);
    try (Wire wire = Wire.to(broker)) {
      ApiVersionsResponse answer =
          (ApiVersionsResponse) wire.call(ApiKey.API_VERSIONS, 3, Requests.apiVersions());
      answer
          .apiKeys()
          .forEach(
              api -> {
                ApiKey key = ApiKey.forId(api.apiKey());
                // Kafka says 0 for Produce, so that old clients of librdkafka go on (KAFKA-18659).
                short lowest = (short) Math.max(api.minVersion(), key.lowestVersion());
                ranges.put(key, new Range(lowest, api.maxVersion()));
              });
    }
    return new ServedVersions(ranges);
  }

  static ServedVersions read(Path file) throws IOException {
    Map<ApiKey, Range> ranges = new EnumMap<>(ApiKey.class);
    for (String line : Files.readAllLines(file)) {
      String[] parts = line.split(" ", -1);
      ranges.put(
          Question.api(parts[0]),
          new Range(Short.parseShort(parts[1]), Short.parseShort(parts[2])));
    }
    return new ServedVersions(ranges);
  }

  /** Kafka advertises versions 0 to 2 of Produce without serving them. */
  List<Short> of(ApiKey api) {
    Range range = ranges.get(api);
    return IntStream.rangeClosed(api == ApiKey.PRODUCE ? 3 : range.lowest(), range.highest())
        .mapToObj(it -> (short) it)
        .toList();
  }

  @Override
  public String toString() {
    return ranges.entrySet().stream()
        .map(
            api ->
                api.getKey().apiName()
                    + " "
                    + api.getValue().lowest()
                    + " "
                    + api.getValue().highest()
                    + "\n")
        .collect(Collectors.joining());
  }
}
