package io.barnabas.test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One or several real brokers on free loopback ports, with their data in a temporary folder. Any
 * thread.
 *
 * <pre>{@code
 * try (TestCluster kafka = TestCluster.builder().topic("orders", 3).start()) {
 *   properties.put("bootstrap.servers", kafka.bootstrapServers());
 * }
 * }</pre>
 */
public final class TestCluster implements AutoCloseable {
  private final Path folder;
  private final List<TestNode> nodes = new ArrayList<>();
  private final Thread closeAtExit = new Thread(this::shutDown, "barnabas-test-exit");
  private boolean isClosed;

  private TestCluster(Path folder) {
    this.folder = folder;
    Runtime.getRuntime().addShutdownHook(closeAtExit);
  }

  /** Starts one broker. */
  public static TestCluster start() {
    return builder().start();
  }

  /** For more nodes, topics and settings. */
  public static Builder builder() {
    return new Builder();
  }

  /** Describes a cluster. */
  public static final class Builder {
    private final Map<String, String> settings = new HashMap<>();
    private final Map<String, Integer> topics = new LinkedHashMap<>();
    private int nodeCount = 1;
    private @Nullable Path home;

    private Builder() {}

    /**
     * So many nodes, with ids from 1. Each is a broker and a controller: three survive the loss of
     * one.
     */
    public Builder nodes(int count) {
      if (count < 1 || count > 9) {
        throw new IllegalArgumentException("a test cluster has 1 to 9 nodes, not " + count);
      }
      nodeCount = count;
      return this;
    }

    /** A topic that is there from the start. */
    public Builder topic(String name, int partitions) {
      topics.put(name, partitions);
      return this;
    }

    /**
     * A broker setting for all nodes, by Kafka's name. Listeners, ids and folders are the kit's.
     */
    public Builder setting(String name, String value) {
      NodeSettings.requireFree(name);
      settings.put(name, value);
      return this;
    }

    /** Runs the nodes as child processes of the Barnabas that is installed there. */
    public Builder installation(Path folder) {
      home = folder;
      return this;
    }

    /**
     * Returns when all nodes serve clients and the topics have leaders.
     *
     * @throws IllegalStateException if that fails; nothing is left running
     */
    public TestCluster start() {
      Launcher launcher = Launcher.choose(home);
      TestCluster cluster = new TestCluster(TempFolders.create());
      try {
        NodeSettings.forCluster(nodeCount, cluster.folder, settings)
            .forEach(node -> cluster.nodes.add(new TestNode(node, launcher)));
        cluster.startAll();
        topics.forEach(cluster::createTopic);
        return cluster;
      } catch (RuntimeException | Error e) {
        cluster.close();
        throw e;
      }
    }
  }

  /** For {@code bootstrap.servers}. It stays the same when nodes stop and start. */
  public String bootstrapServers() {
    return nodes.stream().map(node -> node.settings().address()).collect(Collectors.joining(","));
  }

  /** Holds each node's data, and a child process's output, until the cluster is closed. */
  public Path folder() {
    return folder;
  }

  /** Creates a topic with up to three replicas, and returns when all nodes know its leaders. */
  public void createTopic(String name, int partitions) {
    createTopic(name, partitions, Map.of());
  }

  /** The same with topic settings, such as {@code cleanup.policy}. */
  public synchronized void createTopic(String name, int partitions, Map<String, String> settings) {
    running().get(0).admin().createTopic(name, partitions, settings);
    running().forEach(node -> node.admin().leaders(name));
  }

  /** The id of the node that leads a partition; waits for an election. */
  public synchronized int leaderOf(String topic, int partition) {
    Integer leader = running().get(0).admin().leaders(topic).get(partition);
    if (leader == null) {
      throw new IllegalArgumentException(topic + " has no partition " + partition);
    }
    return leader;
  }

  /** Shuts a node down cleanly. It keeps its data and its port. */
  public synchronized void stopNode(int id) {
    node(id).stop();
  }

  /** Starts a stopped node. Returns when it serves clients, or at once while no quorum runs. */
  public synchronized void startNode(int id) {
    node(id).launch();
    awaitQuorum();
  }

  private synchronized void startAll() {
    nodes.forEach(TestNode::launch);
    awaitQuorum();
  }

  private void awaitQuorum() {
    List<TestNode> running = running();
    if (2 * running.size() > nodes.size()) {
      running.forEach(TestNode::awaitStart);
      Set<Integer> ids =
          running.stream().map(node -> node.settings().id()).collect(Collectors.toSet());
      running.forEach(node -> node.admin().awaitBrokers(ids));
    }
  }

  private List<TestNode> running() {
    List<TestNode> running = nodes.stream().filter(TestNode::isLaunched).toList();
    if (running.isEmpty()) {
      throw new IllegalStateException("no node of the test cluster is running");
    }
    return running;
  }

  private TestNode node(int id) {
    if (isClosed) {
      throw new IllegalStateException("the test cluster is closed");
    }
    if (id < 1 || id > nodes.size()) {
      throw new IllegalArgumentException("the nodes are 1 to " + nodes.size() + ", not " + id);
    }
    return nodes.get(id - 1);
  }

  /**
   * Stops all nodes and deletes their data. A cluster that is left open is closed when the JVM
   * exits.
   */
  @Override
  public void close() {
    shutDown();
    try {
      Runtime.getRuntime().removeShutdownHook(closeAtExit);
    } catch (IllegalStateException exiting) {
      // The hook finds nothing left to do.
    }
  }

  private synchronized void shutDown() {
    if (!isClosed) {
      isClosed = true;
      try {
        CompletableFuture.allOf(
                nodes.stream()
                    .map(node -> CompletableFuture.runAsync(node::stop, TestNode::inBackground))
                    .toArray(CompletableFuture[]::new))
            .join();
      } finally {
        TempFolders.delete(folder);
      }
    }
  }
}
