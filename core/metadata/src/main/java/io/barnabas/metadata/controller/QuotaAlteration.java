package io.barnabas.metadata.controller;

import static io.barnabas.protocol.RefusedException.invalidRequest;

import io.barnabas.config.quota.QuotaEntity;
import io.barnabas.config.quota.QuotaKey;
import io.barnabas.config.quota.Quotas;
import io.barnabas.metadata.ControllerResult;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.TextSizes;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntityData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.EntryData;
import io.barnabas.protocol.message.AlterClientQuotasRequest.OpData;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets quotas and takes them away (KIP-546). */
final class QuotaAlteration {
  private QuotaAlteration() {}

  static ControllerResult<AlterClientQuotasResponse> decide(
      ClusterImage image, AlterClientQuotasRequest request, MetadataLimit limit) {
    List<Message> records = new ArrayList<>();
    List<AlterClientQuotasResponse.EntryData> results = new ArrayList<>();
    for (EntryData entry : request.entries()) {
      AlterClientQuotasResponse.EntryData result = answer(entry);
      results.add(result);
      try {
        QuotaEntity entity = entity(entry.entity());
        List<Message> changes = change(image.quotas(), entity, entry.ops());
        if (!changes.isEmpty() && image.quotas().of(entity).isEmpty()) {
          limit.add(TextSizes.Kind.QUOTAS, TextSizes.ofEntity(entity));
        }
        records.addAll(changes);
      } catch (RefusedException e) {
        result.errorCode(e.error().code()).errorMessage(e.getMessage());
      }
    }
    return new ControllerResult<>(
        request.validateOnly() ? List.of() : records,
        new AlterClientQuotasResponse().entries(results));
  }

  private static AlterClientQuotasResponse.EntryData answer(EntryData entry) {
    return new AlterClientQuotasResponse.EntryData()
        .errorMessage(null)
        .entity(
            entry.entity().stream()
                .map(
                    part ->
                        new AlterClientQuotasResponse.EntityData()
                            .entityType(part.entityType())
                            .entityName(part.entityName()))
                .toList());
  }

  private static QuotaEntity entity(List<EntityData> parts) {
    Map<String, String> names = new HashMap<>();
    for (EntityData part : parts) {
      String name = part.entityName();
      if (name != null && name.isEmpty()) {
        throw invalidRequest("Empty " + part.entityType() + " not supported");
      }
      if (names.put(part.entityType(), name == null ? QuotaEntity.DEFAULT : name) != null) {
        throw invalidRequest(
            "Invalid client quota entity, duplicate entity entry " + part.entityType());
      }
    }
    QuotaEntity entity =
        new QuotaEntity(
            names.remove(QuotaEntity.USER_TYPE),
            names.remove(QuotaEntity.CLIENT_ID_TYPE),
            names.remove(QuotaEntity.ADDRESS_TYPE));
    if (!names.isEmpty()) {
      throw invalidRequest(
          "Unhandled client quota entity type: " + names.keySet().iterator().next());
    }
    if (parts.isEmpty()) {
      throw invalidRequest("Invalid empty client quota entity");
    }
    if (entity.address() != null && parts.size() > 1) {
      throw invalidRequest(
          "Invalid quota entity combination, IP entity should not be combined with User or ClientId");
    }
    return entity;
  }

  private static List<Message> change(Quotas quotas, QuotaEntity entity, List<OpData> changes) {
    if (!Repetition.in(changes.stream().map(OpData::key).toList()).isEmpty()) {
      throw invalidRequest("Duplicate quota key");
    }
    List<Message> records = new ArrayList<>();
    for (OpData change : changes) {
      Double current = quotas.of(entity).get(change.key());
      if (change.remove()) {
        if (current != null) {
          records.add(Quotas.record(entity, change.key()).remove(true));
        }
      } else {
        check(entity, change);
        if (!Objects.equals(current, change.value())) {
          records.add(Quotas.record(entity, change.key()).value(change.value()));
        }
      }
    }
    return records;
  }

  private static void check(QuotaEntity entity, OpData change) {
    QuotaKey key = QuotaKey.forName(change.key());
    if (key == null || key.isOfAddress() != (entity.address() != null)) {
      throw invalidRequest("Invalid configuration key " + change.key());
    }
    @Nullable String objection = key.objection(change.value());
    if (objection != null) {
      throw invalidRequest(objection);
    }
  }
}
