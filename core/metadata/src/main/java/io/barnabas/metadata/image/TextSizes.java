package io.barnabas.metadata.image;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.token.DelegationToken;
import io.barnabas.environment.StateMemory;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.metadata.UserScramCredentialRecord;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The heap used by names and values in an image, for each kind of metadata whose length clients
 * control. Updated during replay, so that checking a limit needs no scan of the image.
 */
public final class TextSizes {
  /** The overhead per config or token renewer, since one entry may have any number of them. */
  private static final int ELEMENT_BYTES = 32;

  private final Map<Kind, Long> bytes = new EnumMap<>(Kind.class);

  /** Each kind has its own limit, so that a full kind does not block the others. */
  public enum Kind {
    ACLS,
    USERS,
    QUOTAS,
    TOKENS,
    TOPIC_CONFIGS,
    BROKER_CONFIGS,
    GROUP_CONFIGS,
    CLIENT_METRICS_CONFIGS;

    public static Kind of(ConfigResource resource) {
      return switch (resource.type()) {
        case TOPIC -> TOPIC_CONFIGS;
        case BROKER, BROKER_LOGGER -> BROKER_CONFIGS;
        case GROUP -> GROUP_CONFIGS;
        case CLIENT_METRICS -> CLIENT_METRICS_CONFIGS;
      };
    }
  }

  TextSizes() {}

  TextSizes copy() {
    TextSizes copy = new TextSizes();
    copy.bytes.putAll(bytes);
    return copy;
  }

  void add(Kind kind, long growthBytes) {
    bytes.merge(kind, growthBytes, Long::sum);
  }

  public long bytesOf(Kind kind) {
    return bytes.getOrDefault(kind, 0L);
  }

  public static long ofAcl(@Nullable Acl acl) {
    return acl == null
        ? 0
        : of(acl.resource().name()) + of(acl.principal()) + of(acl.host().text());
  }

  public static long ofCredential(@Nullable UserScramCredentialRecord credential) {
    return credential == null ? 0 : of(credential.name()) + credential.salt().remaining();
  }

  public static long ofEntity(QuotaEntity entity) {
    return of(entity.user()) + of(entity.clientId()) + of(entity.address());
  }

  public static long ofToken(@Nullable DelegationToken token) {
    return token == null
        ? 0
        : of(token.owner())
            + of(token.requester())
            + token.renewers().stream().mapToLong(it -> ELEMENT_BYTES + of(it)).sum();
  }

  public static long ofConfigs(ConfigResource resource, Map<String, String> configs) {
    return configs.entrySet().stream()
        .mapToLong(it -> ofConfig(resource, it.getKey(), it.getValue()))
        .sum();
  }

  /** Includes the resource name, because every record in a snapshot repeats it. */
  static long ofConfig(ConfigResource resource, String name, @Nullable String value) {
    return value == null ? 0 : ELEMENT_BYTES + of(resource.name()) + of(name) + of(value);
  }

  private static long of(Principal principal) {
    return of(principal.type()) + of(principal.name());
  }

  private static long of(@Nullable String text) {
    return text == null ? 0 : StateMemory.bytesOf(text);
  }
}
