package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.admin.PartitionMove;
import io.barnabas.client.admin.ReassignmentAdmin;
import io.barnabas.console.access.Sight;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.ClusterState;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.BackupStatus;
import io.barnabas.observability.status.DiskUsage;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The routes of broker settings, ACLs, quotas, the quorum, backup, reassignments and transactions.
 */
public final class OperationRoutes {
  private static final int KEPT_MS = 1_000;

  private final Clients clients;
  private final boolean hasDynamicQuorum;
  private final Recent<ClusterState> cluster;
  private final Recent<QuorumPage> quorum;

  public OperationRoutes(Clients clients, Recent<ClusterState> cluster, boolean hasDynamicQuorum) {
    this.hasDynamicQuorum = hasDynamicQuorum;
    this.clients = clients;
    this.cluster = cluster;
    this.quorum = new Recent<>(KEPT_MS, () -> clients.ask(QuorumPage::of));
  }

  public void addTo(Routes routes, AuditedRoutes changes) {
    routes.get(
        "/api/brokers/{broker}/disks",
        request ->
            Answer.json(clients.ask(client -> DiskUsage.ask(client, idIn(request, "broker")))));
    String settings = "/api/brokers/{broker}/settings";
    routes.get(
        settings,
        request ->
            Answer.json(clients.ask(client -> BrokerSettings.of(client, idIn(request, "broker")))));
    changes.change(
        "POST",
        settings,
        OperationRoutes::settingsInWords,
        request ->
            change(
                client ->
                    BrokerSettings.change(
                        client,
                        idIn(request, "broker"),
                        request.body(BrokerSettings.Changes.class))));
    routes.get("/api/acls", this::acls);
    changes.change("POST", "/api/acls", aclInWords("create"), this::createAcls);
    changes.change("POST", "/api/acls/delete", aclInWords("delete"), this::deleteAcls);
    routes.get("/api/quotas", this::quotas);
    changes.change("POST", "/api/quotas", it -> it.body(ClientQuota.class).inWords(), this::alter);
    routes.get("/api/backup", this::backup);
    routes.get("/api/quorum", _ -> Answer.json(quorum.get()));
    routes.get("/api/transactions", this::transactions);
    routes.get("/api/reassignments", this::reassignments);
    changes.change(
        "POST", "/api/reassignments/{topic}", OperationRoutes::planInWords, this::reassignTopic);
    changes.change(
        "DELETE",
        "/api/reassignments/{topic}",
        "cancel the reassignments of {topic}",
        request -> change(client -> Reassignments.cancelTopic(client, request.name("topic"))));
    String one = "/api/reassignments/{topic}/{partition}";
    changes.change(
        "POST",
        one,
        "reassign partition {partition} of {topic}",
        request ->
            change(
                client ->
                    Reassignments.start(
                        client, partitionIn(request), request.body(Reassignments.Target.class))));
    changes.change(
        "DELETE",
        one,
        "cancel the reassignment of partition {partition} of {topic}",
        request -> change(client -> Reassignments.cancel(client, partitionIn(request))));
  }

  private static String settingsInWords(Request request) {
    BrokerSettings.Changes changes = request.body(BrokerSettings.Changes.class);
    return "%s of %s"
        .formatted(
            AuditedRoutes.inWords(changes.values()),
            changes.isClusterWide() ? "all brokers" : "broker " + idIn(request, "broker"));
  }

  private Answer backup(Request request) {
    long untilMs = request.number("until", Long.MAX_VALUE);
    return Answer.json(
        BackupPage.of(
            clients.ask(client -> BackupStatus.ask(client, untilMs)),
            request.permit().isOfAdministrator(),
            hasDynamicQuorum));
  }

  private Answer acls(Request request) {
    AclList acls = clients.ask(client -> AclList.of(client, new Paging(request)));
    return Csv.isWanted(request) ? acls.csv() : acls.page(new Paging(request));
  }

  private static Function<Request, String> aclInWords(String verb) {
    return request -> verb + " ACL " + request.body(AclChange.class).inWords();
  }

  private Answer createAcls(Request request) {
    return change(request.body(AclChange.class)::create);
  }

  private Answer deleteAcls(Request request) {
    return change(request.body(AclChange.class)::delete);
  }

  private Answer quotas(Request request) {
    return Answer.json(clients.ask(client -> ClientQuota.list(client, new Paging(request))));
  }

  private Answer alter(Request request) {
    return change(request.body(ClientQuota.class)::alter);
  }

  private Answer reassignments(Request request) {
    Map<TopicPartition, PartitionMove> ongoing =
        clients.ask(
            client -> {
              client.refresh();
              return new ReassignmentAdmin(client).ongoing();
            });
    List<Reassignments.Reassignment> all =
        ongoing.isEmpty()
            ? List.of()
            : Reassignments.of(ongoing, Sight.of(request).cluster(cluster.get()));
    Paging paging = new Paging(request);
    return Answer.json(
        paging.isWanted()
            ? paging.page(all.stream(), it -> it.topic() + "-" + it.partition(), Map.of())
            : all);
  }

  private static String planInWords(Request request) {
    TopicPlan.Wish wish = request.body(TopicPlan.Wish.class);
    return wish.apply()
        ? "reassign topic %s with replication factor %d%s"
            .formatted(
                request.name("topic"),
                wish.replicationFactor(),
                wish.brokers() == null ? "" : " to brokers " + wish.brokers())
        : "";
  }

  private Answer reassignTopic(Request request) {
    TopicPlan.Wish wish = request.body(TopicPlan.Wish.class);
    TopicPlan plan = clients.ask(it -> TopicPlan.of(it, request.name("topic"), wish));
    if (wish.apply()) {
      clients.run(plan::start);
      cluster.forget();
    }
    return Answer.json(plan);
  }

  private Answer transactions(Request request) {
    Paging paging = new Paging(request);
    OpenTransactions open = clients.ask(it -> OpenTransactions.of(it, request.permit(), paging));
    return Answer.json(paging.isWanted() ? open.page(paging) : open);
  }

  private Answer change(Consumer<Cluster> change) {
    clients.run(
        client -> {
          client.refresh();
          change.accept(client);
        });
    cluster.forget();
    return Answer.done();
  }

  private static TopicPartition partitionIn(Request request) {
    return new TopicPartition(request.name("topic"), idIn(request, "partition"));
  }

  private static int idIn(Request request, String name) {
    long id = request.numberIn(name);
    if (id < 0 || id > Integer.MAX_VALUE) {
      throw new BadRequestException("there is no " + name + " " + id);
    }
    return (int) id;
  }
}
