package io.barnabas.conformance.zookeeper;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.zookeeper.layout.LiveBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * Runs brokers of any make on the same configurations, folders and ZooKeeper. Closing ends them
 * all.
 */
final class Installation implements AutoCloseable {
  private final Ensemble ensemble;
  private final List<BrokerSettings> settings = new ArrayList<>();
  private final Map<Integer, BrokerProcess> processes = new TreeMap<>();

  /** Brokers with ids from 0 on; none is started. */
  Installation(Path folder, Ensemble ensemble, int brokers) {
    this.ensemble = ensemble;
    for (int id = 0; id < brokers; id++) {
      BrokerSettings one =
          BrokerSettings.in(folder.resolve("broker-" + id)).with("broker.id", "" + id);
      one.configs().remove("node.id");
      settings.add(one);
    }
    set("zookeeper.connect", ensemble.address());
    set("zookeeper.connection.timeout.ms", "60000");
    set("group.initial.rebalance.delay.ms", "0");
    set("log.cleaner.dedupe.buffer.size", "2097152");
    set("offsets.topic.num.partitions", "1");
    set("offsets.topic.replication.factor", "" + brokers);
    set("transaction.state.log.num.partitions", "1");
    set("transaction.state.log.replication.factor", "" + brokers);
    set("transaction.state.log.min.isr", "1");
    set("console.port", "-1");
  }

  /** Writes a broker's {@code server.properties}. */
  static Path fileOf(BrokerSettings broker) throws IOException {
    return Files.write(
        Files.createDirectories(broker.folder()).resolve("server.properties"),
        broker.configs().entrySet().stream().map(Object::toString).toList());
  }

  /** Sets a config for all brokers, from their next start on. */
  void set(String name, String value) {
    settings.replaceAll(it -> it.with(name, value));
  }

  Ensemble ensemble() {
    return ensemble;
  }

  BrokerSettings settings(int id) {
    return settings.get(id);
  }

  BrokerProcess process(int id) {
    return processes.get(id);
  }

  String bootstrapServers() {
    return processes.values().stream()
        .map(it -> it.broker().bootstrapServers())
        .collect(Collectors.joining(","));
  }

  Admin admin() {
    return Admin.create(
        Map.<String, Object>of(
            "bootstrap.servers",
            bootstrapServers(),
            "request.timeout.ms",
            10_000,
            "metadata.max.age.ms",
            2_000));
  }

  void launch(int id, BrokerSettings with) throws IOException {
    processes.put(id, BrokerProcess.launch(with));
  }

  /** Starts all brokers, and waits until ZooKeeper shows them. */
  void start(Make make) throws IOException {
    for (int id = 0; id < settings.size(); id++) {
      launch(id, settings.get(id).madeBy(make));
    }
    awaitAll();
  }

  void awaitAll() {
    await(() -> ensemble.ask(LiveBroker::all).size() == settings.size());
  }

  /** Waits until a topic has so many partitions, each with a leader and all replicas in sync. */
  void awaitInSync(String topic, int partitions) {
    try (Admin admin = admin()) {
      await(
          () -> {
            List<TopicPartitionInfo> all =
                admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
            return all.size() == partitions
                && all.stream()
                    .allMatch(it -> it.leader() != null && it.isr().size() == it.replicas().size());
          });
    }
  }

  /**
   * Waits for something; what it throws means "not yet". A failure shows what the brokers have
   * said.
   */
  void await(Callable<Boolean> condition) {
    Exception last = null;
    long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
    while (System.nanoTime() < endNs
        && processes.values().stream().anyMatch(BrokerProcess::isAlive)) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (Exception e) {
        last = e;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
    System.out.println(said());
    throw new AssertionError("It has not come to be", last);
  }

  /** The output of all brokers, without the lines about single topics. */
  String said() {
    List<String> lines = new ArrayList<>();
    try {
      for (BrokerProcess process : processes.values()) {
        lines.add("--- " + process.broker().bootstrapServers());
        process.stdout().stream()
            .filter(it -> !it.contains(", leader epoch ") && !it.contains(" audit: "))
            .forEach(lines::add);
        lines.addAll(process.stderr());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return String.join("\n", lines);
  }

  void signal(String name, int id) throws IOException {
    assertThat(
            Command.run("", List.of("sh", "-c", "kill -s " + name + " " + process(id).pid()))
                .exitCode())
        .isZero();
  }

  /** Stops all brokers in order. */
  void stop() throws IOException {
    for (BrokerProcess process : processes.values()) {
      process.close();
    }
  }

  /** Runs {@code bin/barnabas}. */
  static Command barnabas(String... arguments) throws IOException {
    return Tools.ofBarnabas("io.barnabas.cli.front.BarnabasCommand", List.of(arguments));
  }

  @Override
  public void close() throws IOException {
    try (ensemble) {
      for (BrokerProcess process : processes.values()) {
        process.kill();
      }
    }
  }
}
