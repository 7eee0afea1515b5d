package io.barnabas.console.queue;

import io.barnabas.client.Cluster;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.message.DeadLetterResend;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** The routes of the page of queues. */
public final class QueueRoutes {
  private static final int KEPT_MS = 2_000;

  private final Clients clients;
  private final Recent<Queues> queues;

  /** Two at once would send the same dead letters. */
  private final Semaphore resending = new Semaphore(1);

  /**
   * The topics that the visitor has confirmed, and needs permissions on.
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
    this.queues = new Recent<>(KEPT_MS, () -> clients.ask(it -> new QueueReading(it).all()));
  }

  public void addTo(Routes routes, AuditedRoutes changes) {
    routes.get("/api/queues", request -> Answer.json(queues.get().seenWith(request.permit())));
    changes.change(
        "POST",
        "/api/queues/{group}/resend",
        "send the dead letters of share group {group} again",
        this::resend);
  }

  private Answer resend(Request request) {
    Resend wish = request.body(Resend.class);
    if (!resending.tryAcquire()) {
      throw new BadRequestException("dead letters are being sent just now; try again later");
    }
    try {
      return Answer.json(clients.ask(client -> resend(client, request.name("group"), wish)));
    } finally {
      resending.release();
      queues.forget();
    }
  }

  private static DeadLetterResend.Result resend(Cluster cluster, String group, Resend wish) {
    Queues.Queue queue = new QueueReading(cluster).read(group);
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
