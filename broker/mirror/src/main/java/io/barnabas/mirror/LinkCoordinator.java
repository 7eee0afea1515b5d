package io.barnabas.mirror;

import static io.barnabas.environment.Stages.outcome;
import static io.barnabas.environment.Stages.recovery;

import io.barnabas.environment.Backoff;
import io.barnabas.environment.Stages;
import io.barnabas.environment.Task;
import io.barnabas.environment.Tasks;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.mirrorsource.SourceCluster;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.mirror.Difference;
import io.barnabas.protocol.mirror.Difference.Severity;
import io.barnabas.protocol.mirror.LinkReport;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Coordinates one revision of a mirror link's configuration. The coordinator's state is only a
 * cache: the next coordinator starts from the metadata image. Promotions run in a separate loop, so
 * that a failover never waits for the source cluster. Confined to the home shard.
 */
final class LinkCoordinator {
  private static final Logger LOG = LoggerFactory.getLogger(LinkCoordinator.class);
  private static final long FIRST_POLL_MS = 25;
  private static final long RETRY_MS = 500;
  private static final long ACCOUNTS_INTERVAL_MS = 60_000;
  private static final Backoff AFTER_DEFECT = new Backoff(1_000, 30_000);

  /** A short delay, so that a burst of changes wakes the coordinator only once. */
  private static final long WAKE_MS = 20;

  /**
   * How long a cutover waits for the source's lock. Short, because the clients are stopped
   * meanwhile.
   */
  private static final long LOCK_PATIENCE_MS = 10_000;

  /** A sync may take this many request timeouts, because it sends many requests in sequence. */
  private static final int TIMEOUTS_PER_ROUND = 20;

  private final MirrorLink link;
  private final SourceCluster cluster;
  private final Destination local;
  private final Selection selection;
  private final TopicSync topics;
  private final OffsetSync offsets;
  private final OffsetFills fills;
  private final AclSync acls;
  private final Backoff retry;
  private final Tasks tasks;
  private final Task syncs;
  private final Task promotions;
  private final Task locks;

  /** For each stopping topic, the time until which its promotion waits for the source's lock. */
  private final Map<MirrorCommand.Seen, Long> lockDeadlinesMs = new HashMap<>();

  private List<String> accounts = List.of();
  private List<String> notCopied = List.of();
  private List<Difference> stranded = List.of();
  private List<Difference> standing = List.of();
  private List<Difference> draining = List.of();
  private List<String> finishing = List.of();
  private String problem = "";
  private long syncedAtMs = -1;
  private long accountsDueMs = Long.MIN_VALUE;
  private long pollMs = FIRST_POLL_MS;
  private int troubledSyncs;
  private volatile @Nullable LinkReport report;

  LinkCoordinator(MirrorLink link, SourceCluster cluster, Destination local) {
    this.link = link;
    this.cluster = cluster;
    this.local = local;
    selection = new Selection(link);
    topics = new TopicSync(link, local);
    offsets = new OffsetSync(link, local);
    acls = new AclSync(link, local);
    retry = new Backoff(2 * RETRY_MS, link.syncIntervalMs());
    tasks = new Tasks(local.home());
    fills = new OffsetFills(link, local, tasks);
    long roundMs = TIMEOUTS_PER_ROUND * Math.max(30_000L, link.requestTimeoutMs());
    syncs = tasks.loop("mirror link sync", retry, this::sync).mayTake(roundMs);
    promotions = tasks.loop("mirror promotion", AFTER_DEFECT, this::promote);
    locks = tasks.loop("mirror source lock", AFTER_DEFECT, this::lockSource).mayTake(roundMs);
  }

  boolean serves(MirrorLink current) {
    return link.describe().equals(current.describe()) && link.connectsAs(current);
  }

  /** Returns empty until there is something to report. May be called from any thread. */
  Optional<LinkReport> report() {
    return Optional.ofNullable(report);
  }

  void wake() {
    pollMs = FIRST_POLL_MS;
    syncs.runWithin(WAKE_MS);
    promotions.runWithin(WAKE_MS);
    locks.runWithin(WAKE_MS);
  }

  void close() {
    tasks.close();
    cluster.close();
  }

  private CompletionStage<Long> promote() {
    Promotion promotion = new Promotion(link.name(), local, fills);
    List<MirrorTopic> pending = promotion.pending();
    List<MirrorTopic> unlocked = awaitingLock();
    Set<String> held = unlocked.stream().map(MirrorTopic::name).collect(Collectors.toSet());
    return promotion
        .advance(pending.stream().filter(it -> !held.contains(it.name())).toList())
        .exceptionally(recovery(this::waitingAfter))
        .thenApply(
            waiting -> {
              Stream<Note> locking =
                  unlocked.stream()
                      .map(it -> new Note("topic", it.name(), "it is being locked at the source"));
              finishing = Note.lines(Stream.concat(waiting.stream(), locking));
              publish();
              pollMs = Math.min(2 * pollMs, finishing.isEmpty() ? link.syncIntervalMs() : RETRY_MS);
              return pending.isEmpty() ? Task.IDLE : pollMs;
            });
  }

  /**
   * Returns the topics that still have to be locked in the source cluster. Topics are locked only
   * in the state STOPPING. Before that state, the cutover could still be cancelled. After it, the
   * operator may have removed the lock on purpose. A new coordinator attempts the lock again.
   */
  private List<MirrorTopic> awaitingLock() {
    long nowMs = local.nowMs();
    List<MirrorTopic> stopping = local.mirrors(link.name(), MirrorState.STOPPING);
    lockDeadlinesMs
        .keySet()
        .retainAll(stopping.stream().map(MirrorTopic::seen).collect(Collectors.toSet()));
    return stopping.stream()
        .filter(it -> link.locksSource() && !it.isFailover() && !link.takesAlong(it.name()))
        .filter(
            it -> nowMs < lockDeadlinesMs.computeIfAbsent(it.seen(), _ -> nowMs + LOCK_PATIENCE_MS))
        .toList();
  }

  private CompletionStage<Long> lockSource() {
    List<MirrorTopic> due = awaitingLock();
    if (due.isEmpty()) {
      return CompletableFuture.completedStage(Task.IDLE);
    }
    return Source.of(local.home(), cluster, due.stream().map(MirrorTopic::name).toList())
        .thenCompose(source -> new SourceLock(source).lock(due))
        .thenApply(
            isPending -> {
              if (!isPending) {
                due.forEach(it -> lockDeadlinesMs.put(it.seen(), Long.MIN_VALUE));
                promotions.runWithin(0);
              }
              return FIRST_POLL_MS;
            })
        .exceptionally(recovery(_ -> RETRY_MS));
  }

  private CompletionStage<Source> look() {
    return Source.of(local.home(), cluster, selection.ofInterest(local));
  }

  private CompletionStage<Long> sync() {
    return look()
        .thenCompose(
            source ->
                link.sourceClusterId().isEmpty()
                    ? pin(source)
                    : selection
                        .missing(source, local)
                        .thenCompose(missing -> copy(source, topics.discover(missing)))
                        .thenCompose(_ -> cutOver(source)))
        .handle(
            outcome(
                (_, failure) -> {
                  if (failure != null) {
                    draining =
                        List.of(new Difference(Severity.PASSING, "", Responses.messageOf(failure)));
                    conclude(draining.getFirst().text());
                    // Fail the task only while topics are mirroring: after a failover the source
                    // may be gone for good.
                    if (!isDraining()
                        && !local.mirrors(link.name(), MirrorState.MIRRORING).isEmpty()) {
                      throw new CompletionException(failure);
                    }
                  }
                  return syncPauseMs();
                }));
  }

  private long syncPauseMs() {
    troubledSyncs = problem.isEmpty() && !offsets.isBehind() ? 0 : troubledSyncs + 1;
    return isDraining()
        ? RETRY_MS
        : troubledSyncs == 0
            ? link.syncIntervalMs()
            : retry.pauseMs(troubledSyncs, local.home().randomness());
  }

  private CompletionStage<Void> pin(Source source) {
    if (source.isSameCluster(local.image())) {
      throw new RefusedException(
          ErrorCode.INVALID_CONFIG,
          "bootstrap.servers names this cluster itself. Create the link on the destination, with the source's address");
    }
    return local.submit(link.name(), new MirrorCommand.Pin(link.revision(), source.clusterId()));
  }

  /** A step that fails does not hold the others back. */
  private CompletionStage<Void> copy(Source source, List<String> fresh) {
    List<Supplier<CompletionStage<Void>>> steps =
        List.of(

            // Copy ACLs first, so that no record is readable before its DENY ACLs exist.
            () ->
                fresh.isEmpty() && !acls.isDue()
                    ? Stages.done()
                    : acls.copy(source, fresh, offsets.groups())
                        .thenCompose(_ -> topics.create(source, fresh)),
            () -> topics.follow(source),
            () -> offsets.copy(source),
            () -> findStranded(source),
            () -> local.nowMs() < accountsDueMs ? Stages.done() : listAccounts(source));
    List<String> problems = new ArrayList<>();
    return Stages.each(
            local.home(),
            steps,
            1,
            step ->
                step.get()
                    .handle(
                        outcome(
                            (_, failure) ->
                                failure != null && problems.add(Responses.messageOf(failure)))))
        .thenRun(() -> conclude(problems.isEmpty() ? offsets.problem() : problems.getFirst()));
  }

  /** Keeps the previous result if the check fails. */
  private CompletionStage<Void> findStranded(Source source) {
    return Stages.settled(
        new Comparison(link, local, source, _ -> true)
            .stranded()
            .thenAccept(
                found -> {
                  if (stranded.isEmpty() && !found.isEmpty()) {
                    LOG.warn("Mirror link {}: {}", link.name(), found.getFirst().text());
                  }
                  stranded = found;
                }));
  }

  private CompletionStage<Void> listAccounts(Source source) {
    accountsDueMs = local.nowMs() + ACCOUNTS_INTERVAL_MS;
    return MissingUsersAndQuotas.missing(source, local.image())
        .thenAccept(missing -> accounts = Note.lines(missing.stream()));
  }

  private CompletionStage<Void> cutOver(Source source) {
    List<MirrorTopic> drained = local.mirrors(link.name(), MirrorState.DRAINING);
    if (drained.isEmpty()) {
      return Stages.done();
    }
    return new Cutover(link, local, drained, offsets)
        .attempt(
            source,
            this::look,
            () ->
                topics
                    .copySettings(source, drained)
                    .thenCompose(_ -> acls.copy(source, List.of(), offsets.groups()))
                    .thenCompose(_ -> listAccounts(source)))
        .exceptionally(
            recovery(it -> List.of(waitingAfter(it).getFirst().as(Severity.PASSING, ""))))
        .thenAccept(
            waiting -> {
              draining = waiting;
              conclude(problem);
            });
  }

  private boolean isDraining() {
    return !local.mirrors(link.name(), MirrorState.DRAINING).isEmpty();
  }

  private List<Note> waitingAfter(Throwable failure) {
    return List.of(new Note("link", link.name(), Responses.messageOf(failure)));
  }

  private void conclude(String found) {
    if (tasks.isClosed()) {
      return;
    }
    if (problem.isEmpty() && !found.isEmpty()) {
      LOG.warn("Mirror link {} can't sync, and keeps trying: {}", link.name(), found);
    } else if (found.isEmpty() && !problem.isEmpty()) {
      LOG.info("Mirror link {} syncs again", link.name());
    }
    problem = found;
    syncedAtMs = found.isEmpty() ? local.home().clock().wallMs() : syncedAtMs;
    standing = Note.worst(Stream.concat(topics.differences().stream(), stranded.stream()));
    Stream<Note> notes =
        Stream.of(
                topics.settingsNotCopied(),
                offsets.notCopied(),
                fills.notCopied(),
                acls.notCopied())
            .flatMap(it -> it);
    notCopied =
        Stream.of(texts(standing), Note.lines(notes), accounts).flatMap(List::stream).toList();
    publish();
  }

  private void publish() {
    draining = isDraining() ? draining : List.of();
    report =
        syncedAtMs < 0 && problem.isEmpty() && finishing.isEmpty()
            ? null
            : new LinkReport(
                link.name(),
                link.revision(),
                syncedAtMs,
                problem,
                notCopied,
                Stream.concat(texts(draining).stream(), finishing.stream()).toList(),
                Stream.concat(standing.stream(), draining.stream())
                    .filter(Difference::isFinal)
                    .toList());
  }

  private static List<String> texts(List<Difference> differences) {
    return differences.stream().map(Difference::text).toList();
  }
}
