package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.QuotaAdmin;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasRequest.OpData;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The quotas of one entity, or a change to them.
 *
 * @param entity maps {@code user}, {@code client-id} or {@code ip} to a name; a null name is the
 *     default entity
 * @param values the quotas by key; in a change, null removes the quota
 */
record ClientQuota(
    SortedMap<String, @Nullable String> entity, SortedMap<String, @Nullable Double> values) {
  private static final int MAX_ROWS = 1_000;

  static Paging.Page<ClientQuota> list(Cluster cluster, Paging paging) {
    DescribeClientQuotasResponse response =
        cluster.askAny(
            new DescribeClientQuotasRequest().components(List.of()).strict(false),
            DescribeClientQuotasResponse.class);
    ServerErrorException.check(response.errorCode(), response.errorMessage());

    List<DescribeClientQuotasResponse.EntryData> all =
        Objects.requireNonNullElse(response.entries(), List.of());
    List<ClientQuota> found =
        all.stream()
            .map(ClientQuota::of)
            .filter(it -> paging.matches(it.entityInWords()))
            .sorted(Comparator.comparing(ClientQuota::entityInWords))
            .toList();
    return paging.isWanted()
        ? paging.page(found.stream())
        : new Paging.Page<>(found.size(), found.stream().limit(MAX_ROWS).toList());
  }

  private static ClientQuota of(DescribeClientQuotasResponse.EntryData entry) {
    ClientQuota quota = new ClientQuota(new TreeMap<>(), new TreeMap<>());
    entry.entity().forEach(part -> quota.entity.put(part.entityType(), part.entityName()));
    entry.values().forEach(value -> quota.values.put(value.key(), value.value()));
    return quota;
  }

  /** Leaves the validation of names and values to the broker. */
  void alter(Cluster cluster) {
    if (entity == null || entity.isEmpty() || values == null || values.isEmpty()) {
      throw new BadRequestException("a change of quotas needs an entity and values");
    }
    new QuotaAdmin(cluster)
        .alter(
            new AlterClientQuotasRequest.EntryData()
                .entity(entity.entrySet().stream().map(ClientQuota::part).toList())
                .ops(values.entrySet().stream().map(ClientQuota::operation).toList()));
  }

  private static AlterClientQuotasRequest.EntityData part(Map.Entry<String, @Nullable String> it) {
    return new AlterClientQuotasRequest.EntityData()
        .entityType(it.getKey())
        .entityName(it.getValue());
  }

  private static OpData operation(Map.Entry<String, @Nullable Double> it) {
    Double value = it.getValue();
    return new OpData().key(it.getKey()).remove(value == null).value(value == null ? 0 : value);
  }

  /** Describes the change for the audit log. */
  String inWords() {
    return AuditedRoutes.inWords(values) + " of " + entityInWords();
  }

  private String entityInWords() {
    return entity.entrySet().stream()
        .map(it -> it.getKey() + " " + Objects.requireNonNullElse(it.getValue(), "<default>"))
        .collect(Collectors.joining(", "));
  }
}
