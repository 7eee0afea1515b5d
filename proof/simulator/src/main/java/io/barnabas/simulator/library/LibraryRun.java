package io.barnabas.simulator.library;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.network.Connections;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.BrokerLife;
import io.barnabas.simulator.NodeVolumes;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Simulation.Outcome;
import io.barnabas.simulator.Watch;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One seed of a library simulation. */
final class LibraryRun {
  private static final Path ROOT = Path.of("/data");
  private static final int PORT = 9092;
  private static final String TOPIC = "numbers";
  private static final long MS = 1_000_000;
  private static final long LIMIT = 300_000 * MS;

  private final SimulatedWorld world;
  private final SeededRandomness chance;
  private final SimulatedVolume volume;
  private final Watch watch = new Watch();
  private final Patience patience;
  private final NumberWriter writer;
  private final List<NumberReader> readers = new ArrayList<>();
  private final int partitions;
  private int lives;

  LibraryRun(long seed) {
    partitions = seed % 2 == 0 ? 3 : 20; // with many, the consumers use fetch sessions
    world = new SimulatedWorld(seed);
    chance = world.randomness().fork();
    patience = new Patience(world, watch, LIMIT);
    volume = NodeVolumes.create(world, ROOT);
    SimulatedProcess client = world.start(world.newVolume(Path.of("/client")), 1);
    Shard shard = client.shards().getFirst();
    Retries retries = new Retries(shard, 10, 200);
    writer =
        new NumberWriter(shard, brokers(client), retries, chance.fork(), TOPIC, partitions, 20);
    for (String protocol : List.of("classic", "consumer")) {
      readers.add(
          new NumberReader(
              shard, brokers(client), retries, watch, TOPIC, protocol, new TreeMap<>()));
    }
  }

  private static Brokers brokers(SimulatedProcess client) {
    return new Brokers(
        ClientConfig.of("127.0.0.1:" + PORT, "library"),
        new Connections(
            client.shards().getFirst(), client.transport(), ChannelSettings.of("library")));
  }

  /** The broker's lives end at any moment, by a kill, a power cut or in order. */
  void safetyPhase() {
    writer.start();
    readers.forEach(NumberReader::start);
    int count = 1 + chance.nextInt(4);
    for (int life = 0; life < count; life++) {
      SimulatedProcess process = world.start(volume, 1 + chance.nextInt(2));
      BrokerLife broker = begin(process);
      patience.run(process, chance.nextLong(3_000 * MS));
      switch (chance.nextInt(3)) {
        case 0 -> process.kill();
        case 1 -> process.crash();
        default -> {
          broker.stop(patience);
          process.kill();
        }
      }
    }
  }

  private BrokerLife begin(SimulatedProcess process) {
    lives++;
    BrokerLife broker = BrokerLife.begin(config(), process, watch);
    patience.require(broker::isStarted, "The broker did not start");
    return broker;
  }

  private BrokerConfig config() {
    return BrokerConfig.parse(
        Map.of(
            "node.id",
            "1",
            "listeners",
            "PLAINTEXT://127.0.0.1:" + PORT,
            "log.dirs",
            ROOT.toString(),
            "num.partitions",
            Integer.toString(partitions),
            "offsets.topic.num.partitions",
            "3",
            "group.initial.rebalance.delay.ms",
            "0"),
        new HostDefaults(2, ROOT.toString()));
  }

  /** Then everything that was sent must be written and read. */
  void livenessPhase() {
    SimulatedProcess process = world.start(volume, 1);
    BrokerLife broker = begin(process);
    patience.waitFor(() -> false, 2_000 * MS);
    writer.end();
    patience.require(writer::isAllWritten, "A record is never written");
    writer.requireReadBy(readers, patience);
    broker.stop(patience);
  }

  Outcome outcome() {
    return new Outcome(
        world.trace().hash(), "%d lives, %d records".formatted(lives, writer.written()));
  }
}
