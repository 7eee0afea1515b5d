package io.barnabas.config.quota;

import org.jspecify.annotations.Nullable;

/**
 * Whom a quota is for: a user, a client id, a client id of a user, or an address. {@link #DEFAULT}
 * stands for those without a quota of their own, and null for what the entity does not name.
 */
public record QuotaEntity(
    @Nullable String user, @Nullable String clientId, @Nullable String address) {
  public static final String DEFAULT = "";

  public static final String USER_TYPE = "user";
  public static final String CLIENT_ID_TYPE = "client-id";
  public static final String ADDRESS_TYPE = "ip";

  static QuotaEntity ofClient(@Nullable String user, @Nullable String clientId) {
    return new QuotaEntity(user, clientId, null);
  }

  static QuotaEntity ofAddress(String address) {
    return new QuotaEntity(null, null, address);
  }
}
