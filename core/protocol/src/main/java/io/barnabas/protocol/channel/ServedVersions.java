package io.barnabas.protocol.channel;

import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.message.ApiVersionsResponse;
import java.net.ProtocolException;
import java.util.HashMap;
import java.util.Map;

/** Knows the versions that the other side serves. */
record ServedVersions(Map<Short, Range> ranges) {
  /** From the lowest version of an API to the highest. */
  record Range(short lowest, short highest) {}

  static ServedVersions of(ApiVersionsResponse response) {
    Map<Short, Range> ranges = new HashMap<>();
    response
        .apiKeys()
        .forEach(api -> ranges.put(api.apiKey(), new Range(api.minVersion(), api.maxVersion())));
    return new ServedVersions(ranges);
  }

  boolean reaches(ApiKey api, short version) {
    Range range = ranges.get(api.id());
    return range != null && range.highest >= version;
  }

  /** The highest version that both sides have, up to one. */
  short highestCommon(ApiKey api, short highestKnown) throws ProtocolException {
    Range range = ranges.get(api.id());
    if (range == null) {
      boolean isController =
          api == ApiKey.METADATA && ranges.containsKey(ApiKey.BROKER_HEARTBEAT.id());
      throw new ProtocolException(
          "The other side does not serve "
              + api.apiName()
              + (isController
                  ? ", because this port is a controller listener. Use the port of a broker listener"
                  : ""));
    }
    short version = (short) Math.min(range.highest, highestKnown);
    if (version < Math.max(range.lowest, api.lowestVersion())) {
      throw new ProtocolException(
          "The other side serves versions %d to %d of %s, none of which is known here"
              .formatted(range.lowest, range.highest, api.apiName()));
    }
    return version;
  }
}
