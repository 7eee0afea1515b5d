package io.barnabas.console.alert;

import io.barnabas.client.ClientException;
import io.barnabas.console.alert.Finding.Kind;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.group.LagTracker;
import io.barnabas.console.group.TransactionWaits;
import io.barnabas.console.history.History;
import io.barnabas.console.history.HistoryAddress;
import io.barnabas.console.history.HistoryConnection;
import io.barnabas.console.post.Channel;
import io.barnabas.console.post.Notice;
import io.barnabas.console.post.Post;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.observability.group.GroupLag;
import io.barnabas.observability.logging.DroppedLines;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.ObservedCluster;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.observability.status.Permit;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Looks after the cluster whether anybody visits the console or not: writes the lag of groups down,
 * and posts alerts. The database is opened when there is something to keep.
 */
public final class Watch implements AutoCloseable {
  /** Several checks were due in this time. */
  private static final long STALE_NS = TimeUnit.SECONDS.toNanos(20);

  private static final int FIRST_CHECK_SECONDS = 5;
  private static final int SHOWN_NOTICES = 100;

  private final ObservedCluster cluster;
  private final Clients clients;
  private final HistoryConnection history;
  private final BrokerCheck brokerCheck;
  private final QueueCheck queueCheck = new QueueCheck();
  private final DiskLimitCheck diskLimitCheck = new DiskLimitCheck();
  private final LossCheck lossCheck = new LossCheck();
  private final Alerting alerting;
  private final Channels channels;
  private final LagTracker tracker = new LagTracker(InstantSource.system());
  private final LagSampler lag;
  private final AtomicBoolean hasLoadedChannels = new AtomicBoolean();
  private final CompletableFuture<Boolean> firstCheck = new CompletableFuture<>();
  private volatile @Nullable Checked checked;

  private record Checked(ClusterHealth health, long atNs) {}

  /**
   * @param configured the channels of the settings
   */
  public Watch(
      ObservedCluster cluster,
      Clients clients,
      HistoryAddress address,
      List<Path> logDirs,
      String label,
      List<Channel> configured) {
    this.cluster = cluster;
    this.clients = clients;
    this.history = new HistoryConnection(address);
    this.brokerCheck = new BrokerCheck(logDirs);
    this.alerting = new Alerting(Path.of(address.file() + ".alerts"), label);
    this.channels = new Channels(configured, history, alerting.outbox);
    TransactionWaits waits = new TransactionWaits();
    this.lag =
        new LagSampler(
            this::readGroups,
            stalled -> clients.ask(it -> waits.of(it, stalled)),
            alerting,
            history,
            channels);
  }

  /**
   * What the page of alerts shows.
   *
   * @param recent what fired and was resolved lately, the newest first
   * @param isCurrent false if the cluster was not checked lately
   */
  public record State(
      List<Alert> alerts,
      List<Channel> channels,
      List<Delivery> deliveries,
      List<Silence> silences,
      List<LagThreshold> thresholds,
      List<Notice> recent,
      boolean isCurrent) {}

  /**
   * How a channel keeps up.
   *
   * @param failure of the last attempt, empty if there was none
   */
  public record Delivery(long channel, int waiting, String failure) {}

  /**
   * A channel that is to be added.
   *
   * @param secret with which DingTalk's requests are signed
   * @param language en or zh
   */
  public record NewChannel(
      Channel.Kind kind, String url, @Nullable String secret, @Nullable String language) {
    public NewChannel {
      if (kind == null || url == null) {
        throw new BadRequestException("a channel has a kind and a url");
      }
    }

    private Channel channel() {
      return new Channel(0, kind, with(with(url.strip(), "language", language), "secret", secret));
    }

    private static String with(String url, String option, @Nullable String value) {
      if (value == null || value.isBlank()) {
        return url;
      }
      String encoded = URLEncoder.encode(value.strip(), StandardCharsets.UTF_8);
      return url + (url.contains("#") ? "&" : "#") + option + "=" + encoded;
    }
  }

  /** To be called every five seconds. Waits for no disk and no database. */
  public void checkCluster() {
    if (cluster instanceof ObservedNode) {
      alerting.report(
          TaskCheck.findings(ProcessTasks.defects(), ProcessTasks.troubles()), TaskCheck::checks);
    }
    try {
      ClusterHealth health = new ClusterCheck(cluster, clients).read();
      alerting.report(ClusterCheck.findings(health), it -> ClusterCheck.checks(health, it));
      checked = new Checked(health, System.nanoTime());
    } catch (ClientException e) {
      checked = null;
      String reason = String.valueOf(e.getMessage());
      alerting.report(List.of(new Finding(Kind.CLUSTER_UNREACHABLE, "", 0, 0, reason)), _ -> false);
    } finally {
      firstCheck.complete(true);
      if (cluster instanceof ObservedNode node && !node.isStandalone()) {
        OtherNodes.publish(node, problems());
      }
    }
  }

  /** To be called every ten seconds. */
  public void checkBroker() {
    List<DiskOutlook> outlooks =
        cluster instanceof ObservedBroker own ? own.diskOutlooks() : List.of();
    alerting.report(brokerCheck.add(cluster.cluster().replicas(), outlooks), BrokerCheck::checks);
    if (cluster instanceof ObservedBroker broker) {
      alerting.report(
          lossCheck.add(broker.uncleanElections(), DroppedLines.ofProcess()), LossCheck::checks);
      alerting.reportOfGroups(
          queueCheck.add(broker.shares().partitions()), queueCheck::checks, queueCheck::topicsOf);
      alerting.report(LimitCheck.findings(broker.limitUsage()), LimitCheck::checks);
      alerting.report(CertificateCheck.findings(broker.certificates()), CertificateCheck::checks);
      alerting.report(diskLimitCheck.add(broker.diskUsage()), DiskLimitCheck::checks);
      alerting.report(MirrorCheck.findings(broker.mirrors()), MirrorCheck::checks);
      alerting.report(
          broker.slowDirectories().stream().map(it -> Finding.of(Kind.DISK_SLOW, it, 0)).toList(),
          it -> it.kind() == Kind.DISK_SLOW);
      alerting.report(
          broker.remoteTroubles().entrySet().stream()
              .map(it -> new Finding(Kind.REMOTE_STORAGE, it.getKey(), 0, 0, it.getValue()))
              .toList(),
          it -> it.kind() == Kind.REMOTE_STORAGE);
      alerting.report(
          broker.blockedSchedules().entrySet().stream()
              .map(it -> new Finding(Kind.SCHEDULE_BLOCKED, it.getKey(), 0, 0, it.getValue()))
              .toList(),
          it -> it.kind() == Kind.SCHEDULE_BLOCKED);
    }
  }

  /** To be called every ten seconds. */
  public void checkGroups() {
    lag.sample(
        health()
            .filter(it -> it.quorum() != ClusterHealth.Quorum.LOST)
            .filter(it -> it.partitions().offline().count() == 0)
            .isPresent());
    alerting.saveSoon();
  }

  /** A lone broker without groups needs neither a client nor a database. */
  private List<GroupLag> readGroups() {
    boolean mayHaveGroups =
        !(cluster instanceof ObservedNode node)
            || (node.isBroker() && (hasOtherBrokers(cluster) || cluster.hasGroups()));
    return mayHaveGroups ? clients.ask(tracker::sample) : List.of();
  }

  /** Whether a broker sees only a part of its cluster's groups and traffic. */
  public static boolean hasOtherBrokers(ObservedCluster cluster) {
    ClusterFigures figures = cluster.cluster();
    return figures.brokers() + figures.fenced().size() > 1;
  }

  /** What the last check found; empty if it failed, or is stale. Waits for the very first. */
  public Optional<ClusterHealth> health() {
    firstCheck.copy().completeOnTimeout(false, FIRST_CHECK_SECONDS, TimeUnit.SECONDS).join();
    return lastHealth();
  }

  /** As {@link #health}, without waiting. */
  public Optional<ClusterHealth> lastHealth() {
    return Optional.ofNullable(checked)
        .filter(it -> System.nanoTime() - it.atNs() < STALE_NS)
        .map(Checked::health);
  }

  /** How far a group was behind in some topics since a time. */
  public History.Series historyOf(String group, long sinceMs, Predicate<String> topics)
      throws IOException {
    return history.ask(it -> it.of(group, sinceMs, topics));
  }

  public History.Totals totalsOf(String group, long sinceMs, Predicate<String> topics)
      throws IOException {
    return history.ask(it -> it.totalsOf(group, sinceMs, topics));
  }

  /** How far groups were behind at the last sample. */
  public List<GroupLag> groups() {
    return lag.groups();
  }

  /** The tracker behind the samples; pages share what it has read. */
  public LagTracker tracker() {
    return tracker;
  }

  public AlertView seenBy(Permit permit) {
    return new AlertView(alerting, permit);
  }

  /** What goes wrong now. */
  public List<Alert> alerts() {
    return alerting.alerts.current(System.currentTimeMillis());
  }

  /** The alerts, and what was found too recently to fire. */
  public List<Alert> problems() {
    return alerting.alerts.withPending(System.currentTimeMillis());
  }

  /** Works while the database is away. */
  public State state(AlertView view) {
    List<Channel> known = knownChannels();
    List<Delivery> deliveries = new ArrayList<>();
    for (Channel it : known) {
      deliveries.add(
          new Delivery(it.id(), alerting.outbox.waiting(it), alerting.courier.failure(it)));
    }
    return new State(
        view.alerts(),
        known.stream().map(Channel::withoutPassword).toList(),
        deliveries,
        alerting.alerts.silences(),
        alerting.groupCheck.thresholds(),
        view.notices().stream().limit(SHOWN_NOTICES).toList(),
        health().isPresent());
  }

  private List<Channel> knownChannels() {
    try {
      if (!hasLoadedChannels.getAndSet(true)) {
        channels.reload();
      }
    } catch (IOException _) {
      // The next lag sample tries again, and raises an alert.
    }
    return alerting.outbox.channels();
  }

  /** Posts nothing about an alert until then; see {@link Silence}. */
  public void silence(String name, long untilMs) {
    alerting.alerts.silence(new Silence(name, untilMs), System.currentTimeMillis());
    save();
  }

  public void set(LagThreshold threshold) {
    alerting.groupCheck.set(threshold);
    save();
  }

  public void removeThreshold(String group) {
    alerting.groupCheck.remove(group);
    save();
  }

  private void save() {
    try {
      alerting.save();
    } catch (IOException e) {
      throw new BadRequestException("this is in effect, but could not be saved: " + e);
    }
  }

  /**
   * Adds a channel.
   *
   * @throws BadRequestException if the address is none
   */
  public void add(NewChannel channel) throws IOException {
    channels.add(channel.channel());
    alerting.saveSoon();
  }

  public void removeChannel(long id) throws IOException {
    channels.remove(id);
    alerting.saveSoon();
  }

  /**
   * Posts a test.
   *
   * @throws BadRequestException with the reason if it does not arrive
   */
  public void test(long id) throws IOException {
    Channel channel =
        knownChannels().stream()
            .filter(it -> it.id() == id)
            .findFirst()
            .orElseThrow(() -> new BadRequestException("there is no channel " + id));
    try {
      Post.test(channel);
    } catch (IOException e) {
      throw new BadRequestException("it did not arrive: " + e.getMessage());
    }
  }

  @Override
  public void close() {
    alerting.close();
    history.close();
  }
}
