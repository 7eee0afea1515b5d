package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.message.AlterClientQuotasRequest;
import io.barnabas.protocol.message.AlterClientQuotasResponse;
import io.barnabas.protocol.message.DescribeClientQuotasRequest;
import io.barnabas.protocol.message.DescribeClientQuotasRequest.ComponentData;
import io.barnabas.protocol.message.DescribeClientQuotasResponse;
import io.barnabas.protocol.message.DescribeClientQuotasResponse.EntryData;
import java.util.List;

/**
 * Sets and shows quotas, in the terms of the protocol. Throws {@link ServerErrorException} if the
 * cluster refused.
 *
 * <pre>{@code
 * new QuotaAdmin(cluster).list(List.of()).forEach(System.out::println);
 * }</pre>
 */
public final class QuotaAdmin {
  private final Cluster cluster;

  public QuotaAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  public void alter(AlterClientQuotasRequest.EntryData change) {
    cluster
        .askController(
            new AlterClientQuotasRequest().entries(List.of(change)),
            AlterClientQuotasResponse.class)
        .entries()
        .forEach(result -> ServerErrorException.check(result.errorCode(), result.errorMessage()));
  }

  /** The quotas of entities that have these parts and no others. */
  public List<EntryData> list(List<ComponentData> parts) {
    return describe(new DescribeClientQuotasRequest().components(parts).strict(true));
  }

  /** The quotas of entities that have this part, whatever else they have. */
  public List<EntryData> listWith(ComponentData part) {
    return describe(new DescribeClientQuotasRequest().components(List.of(part)).strict(false));
  }

  private List<EntryData> describe(DescribeClientQuotasRequest request) {
    DescribeClientQuotasResponse answer =
        cluster.askAny(request, DescribeClientQuotasResponse.class);
    ServerErrorException.check(answer.errorCode(), answer.errorMessage());
    List<EntryData> entries = answer.entries();
    return entries == null ? List.of() : entries;
  }
}
