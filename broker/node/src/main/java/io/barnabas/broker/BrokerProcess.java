package io.barnabas.broker;

import io.barnabas.broker.feature.NodeFeature;
import io.barnabas.broker.feature.NodeFeatures;
import io.barnabas.broker.metrics.ProcessMetrics;
import io.barnabas.broker.security.SecuredNetwork;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.environment.ResourceBudget;
import io.barnabas.environment.ResourceBudget.Share;
import io.barnabas.environment.Shard;
import io.barnabas.environment.StateMemory;
import io.barnabas.environment.real.DiskThreads;
import io.barnabas.environment.real.NioVolume;
import io.barnabas.environment.real.ProcessTasks;
import io.barnabas.environment.real.SystemRandomness;
import io.barnabas.network.NettyShards;
import io.barnabas.network.ProcessResources;
import io.barnabas.observability.http.ListenerAccess;
import io.barnabas.observability.status.ObservedBroker;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A broker on the real world: this machine's threads, files and sockets. */
public final class BrokerProcess {
  private final Broker broker;
  private final SecuredNetwork network;
  private final NettyShards shards;
  private final DiskThreads diskThreads;

  private BrokerProcess(
      Broker broker, SecuredNetwork network, NettyShards shards, DiskThreads diskThreads) {
    this.broker = broker;
    this.network = network;
    this.shards = shards;
    this.diskThreads = diskThreads;
  }

  /**
   * Starts a broker and waits until clients can use it.
   *
   * @throws java.util.concurrent.CompletionException with what {@link Broker#start} failed with
   */
  public static BrokerProcess start(BrokerConfig config) {
    return start(BrokerBudget.of(config, ProcessResources.budget(1)), StartControl.none());
  }

  public static BrokerProcess start(
      BrokerBudget fitted, StartControl control, NodeFeature.Factory... ofServer) {
    return start(fitted, AdvertisedHost.of(fitted.config()), /* syncs= */ true, control, ofServer);
  }

  public static BrokerProcess start(
      BrokerBudget fitted,
      String hostName,
      boolean syncs,
      StartControl control,
      NodeFeature.Factory... ofServer) {
    List<NodeFeature.Factory> features = new ArrayList<>(NodeFeatures.assembled());
    features.addAll(List.of(ofServer));
    BrokerConfig config = fitted.config();
    BrokerConfig.checkStart(config);
    ResourceBudget budget = fitted.resources();
    DiskThreads diskThreads =
        DiskThreads.of(
            new NioVolume(budget.of(Share.OPEN_FILES), budget.of(Share.DIRECT_IO), syncs),
            config.numIoThreads(),
            budget.shards(),
            config.storage().logDirs().stream().map(Path::of).toList(),
            Path.of(config.storage().metadataLogDir()));
    NettyShards shards =
        NettyShards.start(
            budget, control.clock(), _ -> new SystemRandomness(), diskThreads::diskOf);
    ProcessTasks.forgetDefects();
    shards.all().forEach(it -> ProcessTasks.add(it.supervisor()));
    applyZooKeeperNameCheck(config);
    SecuredNetwork network = null;
    try {
      NetworkLimits limits = new NetworkLimits(fitted, shards);
      network = new SecuredNetwork(config, limits.transport());
      Broker broker =
          Broker.start(config, shards.all(), network, hostName, features, control)
              .toCompletableFuture()
              .join();
      broker.audit().storeChangesIn(Path.of(config.storage().logDirs().getFirst()));
      broker.follow(network::follow);
      broker.follow(limits::follow);
      broker
          .metrics()
          .monitor(
              network.toBrokers(),
              new ProcessMetrics(
                  shards::cpuNs,
                  budget.shards(),
                  limits.transport()::requestMemoryBytes,
                  fitted.requestBytes()));
      broker.metrics().watch(network.certificates());
      broker.metrics().countFailures(network.plugins());
      broker.metrics().countConnections(limits.transport()::connectionUsage);
      Shard home = shards.all().getFirst();
      home.execute(new PeriodicGcTuner(home)::start);
      home.execute(() -> HeapTrimmer.startIfEnabled(home));
      return new BrokerProcess(broker, network, shards, diskThreads);
    } catch (RuntimeException | Error e) {
      if (network != null) {
        network.close();
        network.plugins().close();
      }
      shards.all().forEach(it -> ProcessTasks.remove(it.supervisor()));
      diskThreads.close();
      shards.close();
      throw e;
    }
  }

  /** Where it listens. */
  public List<InetSocketAddress> addresses() {
    return broker.addresses();
  }

  /** The broker as the console sees it. */
  public ObservedBroker observed() {
    return broker.observed();
  }

  /** The broker as an HTTP server sees it that has the users of a listener. */
  public ListenerAccess accessAt(Listener listener) {
    return broker.accessAt(listener);
  }

  public StateMemory stateMemory() {
    return shards.all().getFirst().stateMemory();
  }

  /** Stops it in order: a clean shutdown. */
  public void stop() {
    shards.all().forEach(it -> ProcessTasks.remove(it.supervisor()));
    network.close();
    broker.stop().toCompletableFuture().join();
    broker.audit().close();
    network.plugins().close();
    diskThreads.close();
    shards.close();
  }

  /**
   * Netty 4.2 checks the server's name whatever ZooKeeper's client is told, unless this is set
   * before any TLS. Our own connections are not affected: they bring the JDK's engine.
   */
  private static void applyZooKeeperNameCheck(BrokerConfig config) {
    config
        .cluster()
        .zooKeeper()
        .map(it -> it.tls().get("endpoint.identification.algorithm"))
        .filter(String::isEmpty)
        .ifPresent(
            _ ->
                System.setProperty(
                    "io.netty.handler.ssl.defaultEndpointVerificationAlgorithm", "NONE"));
  }
}
