package io.barnabas.simulator.library;

import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.TopicPartition;
import io.barnabas.client.cluster.Brokers;
import io.barnabas.client.cluster.Retries;
import io.barnabas.client.network.Connections;
import io.barnabas.environment.Shard;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.channel.ChannelSettings;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import io.barnabas.protocol.message.CreateTopicsResponse;
import io.barnabas.simulated.SeededRandomness;
import io.barnabas.simulated.SimulatedLink;
import io.barnabas.simulated.SimulatedProcess;
import io.barnabas.simulated.SimulatedVolume;
import io.barnabas.simulator.Patience;
import io.barnabas.simulator.Violation;
import io.barnabas.simulator.cluster.Guest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Runs the library in a simulated cluster: an idempotent producer, rivals for a transactional id,
 * and a group of each protocol that gets a second member. Its own links are cut too.
 */
public final class LibraryGuest implements Guest {
  private static final String NUMBERS = "numbers";
  private static final String TRANSACTIONS = "transactions";
  private static final int PARTITIONS = 2;
  private static final long MS = 1_000_000;

  private final Guest.Venue venue;
  private final SimulatedVolume machine;
  private final SimulatedProcess process;
  private final Shard shard;
  private final Retries retries;
  private final SeededRandomness chance;
  private final Patience patience;
  private final NumberWriter writer;
  private final Rivals rivals;
  private final List<NumberReader> readers = new ArrayList<>();
  private boolean isOver;

  /** Begins to work. */
  public LibraryGuest(Guest.Venue venue) {
    this.venue = venue;
    machine = venue.world().newVolume(Path.of("/client"));
    process = venue.world().start(machine, 1);
    shard = process.shards().getFirst();
    retries = new Retries(shard, 20, 200);
    chance = venue.world().randomness().fork();
    patience = new Patience(venue.world(), venue.watch(), 120_000 * MS);
    writer = new NumberWriter(shard, brokers(), retries, chance.fork(), NUMBERS, PARTITIONS, 100);
    rivals = new Rivals(shard, brokers(), retries, TRANSACTIONS);
    create(NUMBERS);
    create(TRANSACTIONS);
    shard.execute(this::start);
  }

  private Brokers brokers() {
    ClientProperties settings =
        new ClientProperties(
            Map.of("bootstrap.servers", venue.bootstrapServers(), "request.timeout.ms", "700"));
    return new Brokers(
        ClientConfig.from(settings, "library"),
        new Connections(shard, process.transport(), ChannelSettings.of("library")));
  }

  /** Asks until the answer is that the topic is there: a broker may be fenced for a moment. */
  private void create(String topic) {
    Message request =
        new CreateTopicsRequest()
            .topics(
                List.of(
                    new CreatableTopic()
                        .name(topic)
                        .numPartitions(PARTITIONS)
                        .replicationFactor((short) 3)));
    Brokers brokers = brokers();
    for (int attempt = 0; attempt < 100; attempt++) {
      CompletableFuture<Boolean> isThere = new CompletableFuture<>();
      shard.execute(
          () ->
              brokers
                  .askAny(request, CreateTopicsResponse.class)
                  .whenComplete(
                      (answer, failure) ->
                          isThere.complete(
                              failure == null
                                  && answer.topics().getFirst().errorCode()
                                      == ErrorCode.TOPIC_ALREADY_EXISTS.code())));
      patience.require(isThere::isDone, "Nobody answers");
      if (isThere.join()) {
        return;
      }
    }
    throw new Violation("The topic is not created");
  }

  private void start() {
    writer.start();
    rivals.start();
    for (String protocol : List.of("classic", "consumer")) {
      Map<TopicPartition, Integer> highest = new TreeMap<>();
      join(protocol, highest);
      shard.timers().schedule(chance.nextInt(3_000), () -> join(protocol, highest));
    }
    cutLinks();
  }

  private void join(String protocol, Map<TopicPartition, Integer> highest) {
    readers.add(
        new NumberReader(shard, brokers(), retries, venue.watch(), NUMBERS, protocol, highest));
    readers.getLast().start();
  }

  private void cutLinks() {
    if (!isOver) {
      SimulatedVolume broker = venue.brokers().get(chance.nextInt(venue.brokers().size()));
      SimulatedLink link =
          chance.chance(500)
              ? venue.world().network().link(machine, broker)
              : venue.world().network().link(broker, machine);
      link.cut();
      shard.timers().schedule(chance.nextInt(1_500), link::heal);
      shard.timers().schedule(chance.nextInt(4_000), this::cutLinks);
    }
  }

  @Override
  public String finish() {
    isOver = true;
    writer.end();
    rivals.end();
    patience.require(rivals::isAllRead, "No more transaction is committed and read");
    patience.require(writer::isAllWritten, "A record is never written");
    writer.requireReadBy(readers, patience);
    return writer.written() + " records, " + rivals.check();
  }
}
