package io.barnabas.cli.rehearsal;

import static java.util.Objects.requireNonNull;

import io.barnabas.client.ClientException;
import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.metadata.MetadataReading;
import io.barnabas.client.metadata.TopicView;
import io.barnabas.client.network.BrokerConnection;
import java.util.List;

/**
 * Plays all scenes against a broker.
 *
 * @param times how many requests of the frequent kinds are sent
 */
record Scenes(Cluster cluster, int times) {
  /**
   * So many requests have the second compiler compile what they pass through in the rehearsal
   * already: a cache then tells it to do so early. With a fifth of them fetches and pipelined
   * single records were a tenth slower.
   */
  static final int ENOUGH = 100_000;

  private static final int PARTITIONS = 4;

  /**
   * Plays.
   *
   * @throws ClientException if a request fails
   */
  void play() {
    TopicView singles = create("rehearsal-singles");
    TopicView batches = create("rehearsal-batches");
    try (BrokerConnection first = connect();
        BrokerConnection second = connect()) {
      new ProduceScene(first, times).play(singles, batches);
      new FetchScene(first, times).catchUp(batches);
      new FetchScene(second, times / 16).follow(singles, first);
      new GroupScene(cluster, times).play(singles);
    }
  }

  private BrokerConnection connect() {
    return cluster.newConnection(cluster.anyConnection().address());
  }

  private TopicView create(String name) {
    new TopicAdmin(cluster).create(NewTopic.of(name, PARTITIONS, 1));
    return cluster.repeat(
        () ->
            cluster
                .brokers()
                .describe(MetadataReading.of(List.of(name), false))
                .thenApply(view -> led(requireNonNull(view.topic(name)))));
  }

  /** The topic, once all its partitions have leaders. */
  private static TopicView led(TopicView topic) {
    ServerErrorException.check(topic.error().code(), null);
    topic.partitions().forEach(one -> topic.leaderOf(one.index()));
    return topic;
  }
}
