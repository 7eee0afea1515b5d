package io.barnabas.console;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.AclAdmin;
import io.barnabas.client.mirror.MirrorAdmin;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeAclsRequest;
import java.util.HashMap;
import java.util.Map;

/**
 * Reports the cluster's features, for the menu. A feature that could not be checked is omitted from
 * the response, so its pages stay in the menu during an outage, when they are needed.
 */
final class FeaturesRoute implements Routes.Handler {
  private static final int KEPT_MS = 10_000;

  private final Map<String, Boolean> configured;
  private final Recent<Map<String, Boolean>> served;

  /**
   * False once the cluster has rejected a request for mirror links. Apache Kafka logs an error for
   * each such request, so it is not repeated.
   */
  private volatile boolean mayMirror = true;

  FeaturesRoute(
      Clients clients, ObservedCluster observed, boolean hasRegistry, boolean hasConnect) {
    boolean isAlone = observed instanceof ObservedNode node && node.isStandalone();
    this.configured =
        Map.of("registry", hasRegistry, "connect", hasConnect, "reassignments", !isAlone);
    this.served = new Recent<>(KEPT_MS, () -> served(clients, observed));
  }

  @Override
  public Answer answer(Request request) {
    Map<String, Boolean> all = new HashMap<>(served.get());
    all.putAll(configured);
    if (!request
        .permit()
        .allows(Operation.DESCRIBE_CONFIGS, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
      all.put("quotas", false);
      all.put("mirrors", false);
    }
    return Answer.json(all);
  }

  private Map<String, Boolean> served(Clients clients, ObservedCluster observed) {
    try {
      return clients.ask(
          client -> {
            var broker = client.anyConnection();
            return Map.of(
                "quorum",
                broker.serves(ApiKey.DESCRIBE_QUORUM),
                "shareGroups",
                broker.serves(ApiKey.DESCRIBE_SHARE_GROUP_OFFSETS),
                "transactions",
                broker.serves(ApiKey.LIST_TRANSACTIONS),
                "quotas",
                broker.serves(ApiKey.DESCRIBE_CLIENT_QUOTAS),
                "mirrors",
                observed instanceof ObservedBroker own
                    ? !own.mirrors().isEmpty()
                    : hasLinks(client),
                "authorizer",
                hasAuthorizer(client));
          });
    } catch (ClientException _) {
      return Map.of();
    }
  }

  /** Sends DescribeAcls with a narrow filter, because only the error code matters. */
  private static boolean hasAuthorizer(Cluster client) {
    byte any = 1;
    try {
      var _ =
          new AclAdmin(client)
              .list(
                  new DescribeAclsRequest()
                      .resourceTypeFilter(ResourceType.CLUSTER.id())
                      .patternTypeFilter(any)
                      .operation(any)
                      .permissionType(any));
      return true;
    } catch (ServerErrorException e) {
      return e.code() != ErrorCode.SECURITY_DISABLED;
    }
  }

  private boolean hasLinks(Cluster client) {
    try {
      return mayMirror && !new MirrorAdmin(client).links().isEmpty();
    } catch (ClientException e) {
      mayMirror = e.isRetriable();
      return mayMirror;
    }
  }
}
