package io.barnabas.client;

import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Coordinator;
import io.barnabas.client.cluster.Leaders;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.metadata.ClusterView;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.Node;
import io.barnabas.client.metadata.Outcome;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.network.BrokerConnection;
import io.barnabas.client.network.ClientLoop;
import io.barnabas.client.network.ConnectionException;
import io.barnabas.client.network.Connections;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.message.DescribeClusterRequest;
import io.barnabas.protocol.message.DescribeClusterResponse;
import io.barnabas.protocol.message.MetadataRequest;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A cluster as those ask it who may wait: administrators, tools, pages. Opens nothing until it is
 * asked something. Any thread.
 *
 * <pre>{@code
 * int partitions = barnabas.cluster().topic("orders").partitions().size();
 * }</pre>
 */
public final class Cluster implements AutoCloseable {
  private static final byte CONTROLLERS = 2;

  private final ClientConfig config;
  private final ClientLoop loop;
  private final Brokers brokers;
  private final Retries retries;
  private final Set<Runnable> openClients = ConcurrentHashMap.newKeySet();
  private final ReentrantLock closing = new ReentrantLock();
  private volatile @Nullable ClusterView view;
  private volatile boolean isOfControllers;

  public Cluster(ClientConfig config) {
    this(config, ClientLoop.start(config));
  }

  /**
   * @param loop that does its work, and ends with it
   */
  public Cluster(ClientConfig config, ClientLoop loop) {
    this.config = config;
    this.loop = loop;
    this.brokers =
        new Brokers(
            config,
            new Connections(loop.shard(), loop.transport(), ChannelSettings.of(config.clientId())));
    this.retries = new Retries(loop.shard(), config.retryBackoffMs(), config.maxRetryBackoffMs());
  }

  public ClientConfig config() {
    return config;
  }

  /** The thread that does the work. */
  public ClientLoop loop() {
    return loop;
  }

  /** For those whose code runs on the loop. */
  public Brokers brokers() {
    return brokers;
  }

  public Retries retries() {
    return retries;
  }

  /** The cluster's brokers and controller, from memory if they are known. */
  public ClusterView view() {
    ClusterView known = view;
    return known == null ? describe(MetadataReading.of(List.of(), false)) : known;
  }

  /**
   * Takes the bootstrap servers for controllers (KIP-919), which {@link #view()} then lists. They
   * serve settings, ACLs and users, but describe no topics.
   *
   * @throws ClientException if they are brokers, or refuse
   */
  public void useControllers() {
    DescribeClusterRequest request = new DescribeClusterRequest().endpointType(CONTROLLERS);
    view =
        repeat(
            config.bootstrapPatienceMs(),
            () ->
                brokers
                    .askAny(request, DescribeClusterResponse.class)
                    .thenApply(Cluster::controllersOf));
    isOfControllers = true;
  }

  public boolean isOfControllers() {
    return isOfControllers;
  }

  private static ClusterView controllersOf(DescribeClusterResponse response) {
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    SequencedMap<Integer, Node> nodes = new TreeMap<>();
    for (var it : response.brokers()) {
      nodes.put(
          it.brokerId(), new Node(it.brokerId(), new BrokerAddress(it.host(), it.port()), null));
    }
    return new ClusterView(response.clusterId(), response.controllerId(), nodes, Map.of());
  }

  /** Asks for the brokers again. */
  public void refresh() {
    describe(MetadataReading.of(List.of(), false));
  }

  /** Asks for all topics. */
  public ClusterView describeAllTopics() {
    return describe(MetadataReading.ofAllTopics());
  }

  /**
   * Asks for some topics.
   *
   * @param autoCreate whether the broker may create what is not there
   */
  public ClusterView describeTopics(Collection<String> topics, boolean autoCreate) {
    return describe(MetadataReading.of(topics, autoCreate));
  }

  /**
   * Asks for one topic; waits a little for one that is just being created.
   *
   * @throws ClientException if there is no such topic
   */
  public TopicView topic(String name) {
    MetadataRequest request = MetadataReading.of(List.of(name), false);
    return repeat(
        config.bootstrapPatienceMs(),
        () -> brokers.describe(request).thenApply(told -> told.existing(name)));
  }

  private ClusterView describe(MetadataRequest request) {
    ClusterView described = repeat(config.bootstrapPatienceMs(), () -> brokers.describe(request));
    view = described;
    return described;
  }

  /** Asks whichever broker answers. */
  public <R extends Message> R askAny(Message request, Class<R> answerType) {
    return repeat(config.bootstrapPatienceMs(), () -> brokers.askAny(request, answerType));
  }

  /** Asks the broker that administrative requests go to. */
  public <R extends Message> R askController(Message request, Class<R> answerType) {
    int controller = view().controllerId();
    return controller < 0 ? askAny(request, answerType) : ask(controller, request, answerType);
  }

  /** Asks the leaders of partitions, and follows those that move. */
  public <V> SortedMap<TopicPartition, Outcome<V>> askLeaders(
      Collection<TopicPartition> partitions, Leaders.Question<?, V> question) {
    return loop.call(() -> new Leaders(brokers, retries).ask(partitions, question));
  }

  /** Asks the leaders that some metadata names, which saves reading it again. */
  public <V> SortedMap<TopicPartition, Outcome<V>> askLeaders(
      ClusterView known, Collection<TopicPartition> partitions, Leaders.Question<?, V> question) {
    return askLeaders(known, partitions, question, config.patienceMs());
  }

  /** As above, but retries only for the given time. */
  public <V> SortedMap<TopicPartition, Outcome<V>> askLeaders(
      ClusterView known,
      Collection<TopicPartition> partitions,
      Leaders.Question<?, V> question,
      int patienceMs) {
    return loop.call(
        () -> new Leaders(brokers, retries, known).ask(partitions, question, patienceMs));
  }

  /** The coordinator of a group or of a transactional id, to be asked within {@link #repeat}. */
  public Coordinator coordinator(Coordinator.Kind kind, String key) {
    return new Coordinator(brokers, brokers.connections(), kind, key);
  }

  /** Has the loop do some work, again while it may yet succeed, and waits for the result. */
  public <R> R repeat(Supplier<? extends CompletionStage<R>> work) {
    return repeat(config.patienceMs(), work);
  }

  private <R> R repeat(int patienceMs, Supplier<? extends CompletionStage<R>> work) {
    return loop.call(() -> retries.repeat(patienceMs, work));
  }

  /** Asks one broker. */
  public <R extends Message> R ask(int nodeId, Message request, Class<R> answerType) {
    return connection(nodeId).ask(request, answerType);
  }

  /** The connection to a broker; all who ask for it share it. */
  public BrokerConnection connection(int nodeId) {
    return connection(view().node(nodeId).address(), brokers.connections());
  }

  /** The shared connection to a broker, for requests with a timeout of their own. */
  public BrokerConnection connection(BrokerAddress address, int timeoutMs) {
    return new BrokerConnection(loop, brokers.connections(), address, timeoutMs);
  }

  /**
   * The connection to some broker that answers.
   *
   * @throws ConnectionException if none can be reached: the failure of the first one tried
   */
  public BrokerConnection anyConnection() {
    return connection(loop.call(brokers::anyAddress), brokers.connections());
  }

  /** A connection to a broker that nobody else uses. */
  public BrokerConnection newConnection(BrokerAddress address) {
    return connection(address, brokers.connections().fresh());
  }

  private BrokerConnection connection(BrokerAddress address, Connections connections) {
    return new BrokerConnection(loop, connections, address, config.requestTimeoutMs());
  }

  /**
   * Has a producer or consumer closed before the connections are.
   *
   * @return takes that back
   */
  public Runnable beforeClose(Runnable closeClient) {
    openClients.add(closeClient);
    return () -> openClients.remove(closeClient);
  }

  /** Closes the producers and consumers that are still open, and then the connections. */
  @Override
  public void close() {
    if (loop.shard().isCurrent()) {
      // A callback closes, and the loop can't wait for its own end.
      Thread.ofPlatform().daemon(false).name("barnabas-close").start(this::close);
      return;
    }
    boolean wasInterrupted = Thread.interrupted();
    closing.lock();
    try {
      openClients.forEach(Runnable::run);
      disconnect();
    } finally {
      closing.unlock();
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void disconnect() {
    CompletableFuture<Void> closed =
        loop.begin(
            () -> {
              brokers.connections().close();
              return CompletableFuture.completedStage(null);
            });
    ClientLoop.awaitEnd(closed, config.requestTimeoutMs());
    loop.close();
  }

  /** A cluster with all that the properties say of connections. */
  public static Cluster of(ClientProperties properties, String defaultClientId) {
    Cluster cluster = new Cluster(ClientConfig.from(properties, defaultClientId));
    try {
      cluster.brokers().connections().configure(properties);
      return cluster;
    } catch (ClientException e) {
      cluster.close();
      throw e;
    }
  }
}
