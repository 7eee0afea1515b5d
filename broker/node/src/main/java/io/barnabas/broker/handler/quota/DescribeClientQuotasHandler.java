package io.barnabas.broker.handler.quota;

import io.barnabas.broker.request.ApiHandler;
import io.barnabas.broker.request.Call;
import io.barnabas.config.quota.Quotas;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasResponse;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntityData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntryData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.ValueData;
import io.barnabas.protocol.metadata.ClientQuotaRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Shows the quotas that a filter chooses (KIP-546). */
public final class DescribeClientQuotasHandler implements ApiHandler<DescribeClientQuotasRequest> {
  private final Supplier<ClusterImage> image;

  public DescribeClientQuotasHandler(Supplier<ClusterImage> image) {
    this.image = image;
  }

  @Override
  public void handle(Call<DescribeClientQuotasRequest> call) {
    try {
      call.rights().requireOnCluster();
      QuotaFilter filter = QuotaFilter.of(call.request());
      call.answer(
          new DescribeClientQuotasResponse().entries(entries(image.get().quotas(), filter)));
    } catch (RefusedException e) {
      call.answer(
          new DescribeClientQuotasResponse()
              .errorCode(e.error().code())
              .errorMessage(e.getMessage())
              .entries(null));
    }
  }

  private static List<EntryData> entries(Quotas quotas, QuotaFilter filter) {
    List<EntryData> entries = new ArrayList<>();
    quotas
        .byEntity()
        .forEach(
            (entity, values) -> {
              // As in a record, a default is without a name.
              List<ClientQuotaRecord.EntityData> parts = Quotas.record(entity, "").entity();
              if (filter.matches(parts)) {
                entries.add(entry(parts, values));
              }
            });
    return entries;
  }

  private static EntryData entry(
      List<ClientQuotaRecord.EntityData> parts, Map<String, Double> values) {
    return new EntryData()
        .entity(
            parts.stream()
                .map(
                    part ->
                        new EntityData()
                            .entityType(part.entityType())
                            .entityName(part.entityName()))
                .toList())
        .values(
            values.entrySet().stream()
                .map(value -> new ValueData().key(value.getKey()).value(value.getValue()))
                .toList());
  }
}
