package io.barnabas.broker.console;

import io.barnabas.broker.cluster.LastResult;
import io.barnabas.broker.health.BrokerMetrics;
import io.barnabas.broker.storage.SlowDisks;
import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.network.ClientSecurity;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.acl.Requester;
import io.barnabas.environment.Shard;
import io.barnabas.environment.Transport.ConnectionAcceptor;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.observability.audit.AuditLog;
import io.barnabas.observability.certificate.CertificateStatus;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.observability.status.BrokerFigures;
import io.barnabas.observability.status.BrokerTraffic;
import io.barnabas.observability.status.ClusterFigures;
import io.barnabas.observability.status.ClusterHealth;
import io.barnabas.observability.status.ConsoleMemory;
import io.barnabas.observability.status.DiskOutlook;
import io.barnabas.observability.status.DiskUsage;
import io.barnabas.observability.status.MirrorLinkMetrics;
import io.barnabas.observability.status.NodeAlerts;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.ObservedNode;
import io.barnabas.observability.status.PartitionFaults;
import io.barnabas.observability.status.ShareFigures;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;

/** The broker as the console sees it: asked inside the process, and the others over the network. */
public final class InnerView implements ObservedBroker, ObservedNode {
  /** How long a page may wait for a partition without a leader. */
  private static final int PATIENCE_MS = 2_000;

  private final BrokerConfig config;
  private final BrokerMetrics metrics;
  private final Supplier<ClusterImage> image;
  private final Shard shard;
  private final Reach reach;
  private final AuditLog audit;
  private final Supplier<Accounts> accounts;
  private final LastResult<PartitionFaults> lastFaults = new LastResult<>();
  private volatile boolean hasCaughtUp;
  private volatile boolean wasCutOff;

  /**
   * How the console reaches brokers.
   *
   * @param own serves what it asks this one
   * @param address of the listener whose clients see the cluster as the console is to see it
   * @param others how others let clients in at the same listener
   */
  public record Reach(
      ConnectionAcceptor own, InetSocketAddress address, Supplier<ClientSecurity> others) {}

  public InnerView(
      BrokerConfig config,
      BrokerMetrics metrics,
      Supplier<ClusterImage> image,
      Shard shard,
      Reach reach,
      AuditLog audit,
      Supplier<Accounts> accounts) {
    this.config = config;
    this.metrics = metrics;
    this.image = image;
    this.shard = shard;
    this.reach = reach;
    this.audit = audit;
    this.accounts = accounts;
  }

  @Override
  public BrokerFigures figures() {
    return metrics.figures();
  }

  @Override
  public ShareFigures shares() {
    return metrics.shares();
  }

  @Override
  public Map<String, String> remoteTroubles() {
    Map<String, String> troubles = new TreeMap<>();
    metrics.features().forEach(it -> troubles.putAll(it.remoteTroubles()));
    return troubles;
  }

  @Override
  public List<DiskUsage> diskUsage() {
    return config.cluster().isBroker()
        ? DiskUsage.of(metrics.health(config).member().home(), config.storage().logDirs())
        : List.of();
  }

  @Override
  public List<DiskOutlook> diskOutlooks() {
    return metrics.features().stream().flatMap(it -> it.diskOutlooks().stream()).toList();
  }

  @Override
  public List<String> slowDirectories() {
    SlowDisks disks = metrics.health(config).member().slowDisks();
    return config.storage().logDirs().stream().filter(it -> disks.isSlow(Path.of(it))).toList();
  }

  @Override
  public long uncleanElections() {
    return metrics.uncleanElections();
  }

  @Override
  public Map<String, Long> limitUsage() {
    return metrics.limitUsage();
  }

  @Override
  public List<MirrorLinkMetrics> mirrors() {
    return metrics.features().stream().flatMap(it -> it.mirrors().stream()).toList();
  }

  @Override
  public Optional<String> whyUnhealthy() {
    return metrics.health(config).whyUnhealthy();
  }

  @Override
  public Optional<String> whyBroken() {
    if (metrics.isCutOff()) {
      wasCutOff = true;
      return Optional.of("this node is cut off from its cluster");
    }
    return metrics.health(config).whyBroken().or(metrics.certificates()::whyUnreachable);
  }

  @Override
  public Optional<String> whyNotReady() {
    return metrics.health(config).whyNotReady().or(metrics.certificates()::whyUnreachable);
  }

  @Override
  public List<CertificateStatus> certificates() {
    return metrics.certificates().all();
  }

  /** Holds once after a start or a cut-off: a slow leader must not make its followers unready. */
  @Override
  public Optional<String> whyNotCaughtUp() {
    Optional<String> why = hasCaughtUp() ? Optional.empty() : metrics.health(config).whyOutOfSync();
    if (why.isEmpty()) {
      hasCaughtUp = true;
    }
    return why;
  }

  /** The latch holds until a controller responds, and the replicas are in sync. */
  @Override
  public boolean hasCaughtUp() {
    if (wasCutOff && metrics.reachesController()) {
      hasCaughtUp = false;
      wasCutOff = false;
    }
    return hasCaughtUp;
  }

  @Override
  public BrokerTraffic traffic() {
    return metrics.traffic();
  }

  @Override
  public ClusterFigures cluster() {
    return metrics.cluster();
  }

  @Override
  public int nodeId() {
    return config.nodeId();
  }

  @Override
  public boolean isStandalone() {
    return config.cluster().isAlone();
  }

  @Override
  public int controllers() {
    return image.get().controllers().size();
  }

  @Override
  public boolean hasDynamicQuorum() {
    return config.cluster().isQuorum() && !config.cluster().hasFixedVoters();
  }

  @Override
  public Set<Integer> otherNodes() {
    ClusterImage now = image.get();
    Set<Integer> nodes = new TreeSet<>(now.controllers().keySet());
    now.brokers()
        .forEach(
            (id, it) -> {
              var _ = it.isFenced() ? nodes.remove(id) : nodes.add(id);
            });
    nodes.remove(nodeId());
    return nodes;
  }

  @Override
  public NodeAlerts alerts() {
    return metrics.alerts();
  }

  @Override
  public boolean isBroker() {
    return config.cluster().isBroker();
  }

  @Override
  public ClusterHealth health(Set<Integer> unreachable) {
    return new LocalHealth(config, metrics.health(config).member(), metrics, lastFaults)
        .read(unreachable);
  }

  @Override
  public boolean hasGroups() {
    return metrics.hasGroups();
  }

  @Override
  public List<AuditEvent> audit() {
    return audit.latest();
  }

  @Override
  public Accounts accounts() {
    return accounts.get();
  }

  @Override
  public void note(AuditEvent.Kind kind, String user, String host, String what, String cluster) {
    audit.add(
        kind, Requester.of(Principal.ofUser(user), InetAddress.ofLiteral(host)), what, cluster);
  }

  @Override
  public Cluster connect() {
    if (!isBroker()) {
      throw new ClientException("this node is only a controller: open the console of a broker");
    }
    Reach limited = new Reach(new GroupListingLimit(reach.own()), reach.address(), reach.others());
    return new InnerClients(config.nodeId(), image, shard, limited)
        .connect("console", PATIENCE_MS, ConsoleMemory.RESPONSE_BYTES);
  }

  @Override
  public Map<String, String> blockedSchedules() {
    Map<String, String> blocked = new TreeMap<>();
    metrics.features().forEach(it -> blocked.putAll(it.blockedSchedules()));
    return blocked;
  }
}
