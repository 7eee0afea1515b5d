package io.barnabas.broker.handler.quota;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.barnabas.protocol.metadata.ClientQuotaRecord.EntityData;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * Chooses quotas by whom they are for.
 *
 * @param isStrict whether an entity may have no other parts than those named
 */
record QuotaFilter(List<ComponentData> components, boolean isStrict) {
  private static final byte EXACT = 0;

  /** Between the two is the one for the default, which has no name. */
  private static final byte ANY = 2;

  private static final Set<String> TYPES =
      Set.of(QuotaEntity.USER_TYPE, QuotaEntity.CLIENT_ID_TYPE, QuotaEntity.ADDRESS_TYPE);

  /**
   * Reads a request.
   *
   * @throws RefusedException where it makes no sense
   */
  static QuotaFilter of(DescribeClientQuotasRequest request) {
    Set<String> types = new HashSet<>();
    for (ComponentData component : request.components()) {
      check(component);
      if (!types.add(component.entityType())) {
        throw invalidRequest(
            "Entity type "
                + component.entityType()
                + " cannot appear more than once in the filter.");
      }
    }
    if (types.contains(QuotaEntity.ADDRESS_TYPE) && types.size() > 1) {
      throw invalidRequest(
          "Invalid entity filter component combination. IP filter component should not be used with"
              + " user or clientId filter component.");
    }
    return new QuotaFilter(request.components(), request.strict());
  }

  private static void check(ComponentData component) {
    String type = component.entityType();
    if (type.isEmpty()) {
      throw invalidRequest("Invalid empty entity type.");
    }
    if (!TYPES.contains(type)) {
      throw new RefusedException(ErrorCode.UNSUPPORTED_VERSION, "Unsupported entity type " + type);
    }
    if (component.matchType() < EXACT || component.matchType() > ANY) {
      throw invalidRequest("Unknown match type " + component.matchType());
    }
    if ((component.matchType() == EXACT) == (component.match() == null)) {
      throw invalidRequest(
          component.match() == null
              ? "Request specified MATCH_TYPE_EXACT, but set match string to null."
              : "Request specified a match string, but no MATCH_TYPE_EXACT.");
    }
  }

  boolean matches(List<EntityData> parts) {
    return (!isStrict || parts.size() == components.size())
        && components.stream()
            .allMatch(component -> parts.stream().anyMatch(part -> matches(component, part)));
  }

  private static boolean matches(ComponentData component, EntityData part) {
    return component.entityType().equals(part.entityType())
        && (component.matchType() == ANY || Objects.equals(component.match(), part.entityName()));
  }
}
