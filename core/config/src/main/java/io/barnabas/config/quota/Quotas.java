package io.barnabas.config.quota;

import io.barnabas.protocol.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.PSortedMap;
import org.pcollections.TreePMap;

/**
 * All quotas of a cluster. Immutable.
 *
 * @param byEntity the values of each entity, by the name of the key
 */
public record Quotas(PMap<QuotaEntity, PSortedMap<String, Double>> byEntity) {
  public static final Quotas NONE = new Quotas(HashTreePMap.empty());

  /** The values of an entity; empty where it has none. */
  public PSortedMap<String, Double> of(QuotaEntity entity) {
    PSortedMap<String, Double> values = byEntity.get(entity);
    return values == null ? TreePMap.empty() : values;
  }

  /** The same after a record. */
  public Quotas with(ClientQuotaRecord record) {
    QuotaEntity entity = entity(record.entity());
    PSortedMap<String, Double> values =
        record.remove()
            ? of(entity).minus(record.key())
            : of(entity).plus(record.key(), record.value());
    return new Quotas(values.isEmpty() ? byEntity.minus(entity) : byEntity.plus(entity, values));
  }

  /** The entity that a record names. */
  public static QuotaEntity entity(List<ClientQuotaRecord.EntityData> parts) {
    @Nullable String[] names = new String[3];
    for (ClientQuotaRecord.EntityData part : parts) {
      String name = part.entityName() == null ? QuotaEntity.DEFAULT : part.entityName();
      switch (part.entityType()) {
        case QuotaEntity.USER_TYPE -> names[0] = name;
        case QuotaEntity.CLIENT_ID_TYPE -> names[1] = name;
        default -> names[2] = name;
      }
    }
    return new QuotaEntity(names[0], names[1], names[2]);
  }

  /** Gives the records that make these quotas. */
  public void forEachRecord(Consumer<ClientQuotaRecord> sink) {
    byEntity.forEach(
        (entity, values) ->
            values.forEach((key, value) -> sink.accept(record(entity, key).value(value))));
  }

  /** A record about one value of an entity. */
  public static ClientQuotaRecord record(QuotaEntity entity, String key) {
    List<ClientQuotaRecord.EntityData> parts = new ArrayList<>();
    add(parts, QuotaEntity.USER_TYPE, entity.user());
    add(parts, QuotaEntity.CLIENT_ID_TYPE, entity.clientId());
    add(parts, QuotaEntity.ADDRESS_TYPE, entity.address());
    return new ClientQuotaRecord().entity(parts).key(key);
  }

  private static void add(
      List<ClientQuotaRecord.EntityData> parts, String type, @Nullable String name) {
    if (name != null) {
      parts.add(
          new ClientQuotaRecord.EntityData()
              .entityType(type)
              .entityName(name.equals(QuotaEntity.DEFAULT) ? null : name));
    }
  }

  /**
   * The limit of a client, null for none. The nearest counts, in Kafka's order: that of the user
   * comes before that of the client id, and a name before a default.
   */
  public @Nullable QuotaLimit ofClient(QuotaKey key, String user, String clientId) {
    if (byEntity.isEmpty()) {
      return null;
    }
    for (String userPart : new String[] {user, QuotaEntity.DEFAULT}) {
      for (String clientPart : new @Nullable String[] {clientId, QuotaEntity.DEFAULT, null}) {
        Double value = of(QuotaEntity.ofClient(userPart, clientPart)).get(key.configName());
        if (value != null) {
          return new QuotaLimit(
              key, QuotaEntity.ofClient(user, clientPart == null ? null : clientId), value);
        }
      }
    }
    for (String clientPart : new String[] {clientId, QuotaEntity.DEFAULT}) {
      Double value = of(QuotaEntity.ofClient(null, clientPart)).get(key.configName());
      if (value != null) {
        return new QuotaLimit(key, QuotaEntity.ofClient(null, clientId), value);
      }
    }
    return null;
  }

  /** The limit of an address, null for none. */
  public @Nullable QuotaLimit ofAddress(QuotaKey key, String address) {
    for (String part : new String[] {address, QuotaEntity.DEFAULT}) {
      Double value = of(QuotaEntity.ofAddress(part)).get(key.configName());
      if (value != null) {
        return new QuotaLimit(key, QuotaEntity.ofAddress(address), value);
      }
    }
    return null;
  }
}
