package io.barnabas.broker.request;

import io.barnabas.broker.access.AccessControl;
import io.barnabas.broker.quota.ClientQuotas;
import io.barnabas.environment.Outbound;
import io.barnabas.environment.Shard;
import io.barnabas.network.PeerLogLimit;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.frame.ResponseFrame;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.ApiVersion;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Finds the handler of each API that a listener serves, and so of all that it advertises. */
public final class ApiTable {
  private final Map<ApiKey, ServedApi<?>> apis = new EnumMap<>(ApiKey.class);

  private final Map<Place, SerialRequestQueue> turns = new ConcurrentHashMap<>();
  private final PeerLogLimit logLimit = new PeerLogLimit();
  private final AccessControl access;
  private final ClientQuotas quotas;
  private final ProduceRule produceRule;

  private record Place(ApiKey api, Shard shard) {}

  /** Serves everybody. */
  public ApiTable(Collection<? extends ServedApi<?>> apis) {
    this(apis, AccessControl.NONE, ClientQuotas.none());
  }

  /**
   * Serves each client what it may do, and as much as it may.
   *
   * @param apis whose handlers ask {@link Call#rights}
   */
  public ApiTable(
      Collection<? extends ServedApi<?>> apis, AccessControl access, ClientQuotas quotas) {
    this(apis, access, quotas, ProduceRule.NONE);
  }

  private ApiTable(
      Collection<? extends ServedApi<?>> apis,
      AccessControl access,
      ClientQuotas quotas,
      ProduceRule produceRule) {
    this.produceRule = produceRule;
    this.access = access;
    this.quotas = quotas;
    for (ServedApi<?> api : apis) {
      if (this.apis.put(api.key(), api) != null) {
        throw new IllegalArgumentException("two handlers for " + api.key());
      }
    }
  }

  /** The same APIs for who may do everything. */
  public ApiTable forEverybody() {
    return new ApiTable(apis.values(), AccessControl.NONE, ClientQuotas.none(), produceRule);
  }

  /** The same APIs behind the hooks of features. The first hook of an API sees a request first. */
  public ApiTable with(List<RequestHook<?>> hooks, ProduceRule rule) {
    Map<ApiKey, ServedApi<?>> hooked = new EnumMap<>(apis);
    for (RequestHook<?> hook : hooks.reversed()) {
      hooked.computeIfPresent(hook.key(), (_, api) -> hook.around(api));
    }
    return new ApiTable(hooked.values(), access, quotas, rule);
  }

  public ProduceRule produceRule() {
    return produceRule;
  }

  AccessControl access() {
    return access;
  }

  /** Keeps the clients to their quotas. */
  public ClientQuotas quotas() {
    return quotas;
  }

  SerialRequestQueue turnsOf(ApiKey api, Shard shard) {
    return turns.computeIfAbsent(new Place(api, shard), _ -> new SerialRequestQueue(shard));
  }

  @Nullable ServedApi<?> find(ApiKey apiKey) {
    return apis.get(apiKey);
  }

  /** What is advertised, ordered by API key. */
  public List<ApiVersion> versions() {
    return apis.values().stream().map(ApiTable::versionsOf).toList();
  }

  /**
   * The answer to a version of ApiVersions that we do not have: in version 0, with what we do have
   * of it (KIP-511).
   */
  Outbound unsupportedApiVersions(int correlationId) {
    ApiVersionsResponse answer =
        new ApiVersionsResponse().errorCode(ErrorCode.UNSUPPORTED_VERSION.code());
    ServedApi<?> served = apis.get(ApiKey.API_VERSIONS);
    if (served != null) {
      answer.apiKeys(List.of(versionsOf(served)));
    }
    return ResponseFrame.encode(correlationId, ApiKey.API_VERSIONS, (short) 0, answer);
  }

  private static ApiVersion versionsOf(ServedApi<?> api) {
    return new ApiVersion()
        .apiKey(api.key().id())
        .minVersion((short) api.lowestVersion())
        .maxVersion((short) api.highestVersion());
  }

  /** Limits the warnings about malformed requests and refused batches. */
  PeerLogLimit logLimit() {
    return logLimit;
  }
}
