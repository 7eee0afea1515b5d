package io.barnabas.simulator.cost;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.cluster.Topics;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedWorld;
import io.barnabas.simulator.cluster.Guest;
import java.nio.file.Path;

/** The client library's connections, with default settings, on a machine of their own. */
record ClientProcess(Shard shard, Brokers brokers, Topics topics, Retries retries) {
  private static final String CLIENT_ID = "cost";
  private static final int METADATA_MAX_AGE_MS = 300_000;

  static ClientProcess start(Guest.Venue cluster) {
    SimulatedWorld world = cluster.world();
    SimulatedProcess process = world.start(world.newVolume(Path.of("/client")), 1);
    Shard shard = process.shards().getFirst();
    ClientConfig config = ClientConfig.of(cluster.bootstrapServers(), CLIENT_ID);
    Brokers brokers =
        new Brokers(
            config, new Connections(shard, process.transport(), ChannelSettings.of(CLIENT_ID)));
    Retries retries = new Retries(shard, config.retryBackoffMs(), config.maxRetryBackoffMs());
    Topics topics = new Topics(shard, brokers, retries, false, METADATA_MAX_AGE_MS);
    return new ClientProcess(shard, brokers, topics, retries);
  }
}
