package io.barnabas.console.queue;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ListedGroup;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.message.DeadLetterCounts;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** The routes of the Queues page. */
public final class QueueRoutes {
  private static final int KEPT_MS = 2_000;
  private static final int PARTITIONS_IN_LIST = 10;

  private final Clients clients;
  private final DeadLetterCounts counts = new DeadLetterCounts();
  private final Recent<Queues> queues;

  /** Allows one resend at a time, because concurrent resends would send the same dead letters. */
  private final Semaphore resending = new Semaphore(1);

  /**
   * The topics of a resend, as the user confirmed them. Permissions are checked on these topics.
   *
   * @param from the group's dead-letter topic
   * @param to all topics of the group
   */
  public record Resend(String from, List<String> to) {
    public Resend {
      if (from == null || to == null || to.stream().anyMatch(topic -> topic == null)) {
        throw new BadRequestException("name the dead-letter topic, and the topics of the group");
      }
    }
  }

  public QueueRoutes(Clients clients) {
    this.clients = clients;
    this.queues =
        new Recent<>(KEPT_MS, () -> clients.ask(it -> new ShareGroupReader(it, counts).all()));
  }

  public void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/queues", this::list);
    routes.get("/api/queues/{group}", this::one);
    changes.change(
        "POST",
        "/api/queues/{group}/resend",
        "send the dead letters of share group {group} again",
        this::resend);
  }

  private Answer list(Request request) {
    return Answer.json(
        new Paging(request).isWanted()
            ? clients.ask(it -> cards(new ShareGroupReader(it, counts), request))
            : queues.get().seenWith(request.permit()));
  }

  /** Only the groups on the page are read. */
  private static Paging.Page<Queues.Card> cards(ShareGroupReader reading, Request request) {
    return new Paging(request)
        .page(
            reading.listed().stream()
                .filter(
                    it -> request.permit().allows(Operation.DESCRIBE, ResourceType.GROUP, it.id())),
            ListedGroup::id,
            Map.of())
        .map(it -> Queues.seenWith(request.permit(), reading.readOrExplain(it)))
        .map(
            it ->
                Queues.Card.of(
                    it,
                    new Paging.Page<>(
                        it.partitions().size(),
                        it.partitions().stream()
                            .sorted(Comparator.comparingLong(Queues.Partition::lag).reversed())
                            .limit(PARTITIONS_IN_LIST)
                            .toList())));
  }

  private Answer one(Request request) {
    Queues.Queue queue =
        Queues.seenWith(
            request.permit(),
            clients.ask(it -> new ShareGroupReader(it, counts).read(request.name("group"))));
    return Answer.json(
        Queues.Card.of(
            queue,
            new Paging(request)
                .page(
                    queue.partitions().stream(),
                    it -> it.topic() + "-" + it.partition(),
                    Map.of())));
  }

  private Answer resend(Request request) {
    Resend wish = request.body(Resend.class);
    if (!resending.tryAcquire()) {
      throw new BadRequestException(
          "another resend of dead letters is in progress; try again later");
    }
    try {
      return Answer.json(clients.ask(client -> resend(client, request.name("group"), wish)));
    } finally {
      resending.release();
      queues.forget();
    }
  }

  private DeadLetterResend.Result resend(Cluster cluster, String group, Resend wish) {
    Queues.Queue queue = new ShareGroupReader(cluster, counts).read(group);
    Queues.DeadLetters dead = queue.deadLetters();
    Set<String> targets = Set.copyOf(wish.to());
    if (dead == null || !dead.topic().equals(wish.from())) {
      throw new BadRequestException(wish.from() + " is not the dead-letter topic of " + group);
    }
    if (!targets.equals(Set.copyOf(queue.topics()))) {
      throw new BadRequestException(
          "these are not all topics of %s: they have changed, or you may not see some"
              .formatted(group));
    }
    return new DeadLetterResend(cluster, group, cluster.topic(dead.topic())).sendTo(targets);
  }
}
