package io.barnabas.test;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * Adapts a cluster to the interface of Spring's test utilities, using the application's Kafka
 * client.
 */
final class SpringBroker implements EmbeddedKafkaBroker {
  private final DeclaredCluster declared;

  private SpringBroker(DeclaredCluster declared) {
    this.declared = declared;
  }

  /** Returns {@code Object} so that calling classes can load without spring-kafka-test. */
  static Object of(DeclaredCluster declared) {
    return new SpringBroker(declared);
  }

  @Override
  public String getBrokersAsString() {
    return declared.cluster().bootstrapServers();
  }

  @Override
  public Set<String> getTopics() {
    return new LinkedHashSet<>(declared.topics());
  }

  @Override
  public int getPartitionsPerTopic() {
    return declared.partitions();
  }

  @Override
  public void addTopics(String... names) {
    addTopics(topicsOf(names));
  }

  @Override
  public void addTopics(NewTopic... topics) {
    addTopicsWithResults(topics)
        .forEach(
            (name, failure) -> {
              if (failure != null) {
                throw new KafkaException("topic '" + name + "' can't be created", failure);
              }
            });
  }

  @Override
  public Map<String, @Nullable Exception> addTopicsWithResults(String... names) {
    return addTopicsWithResults(topicsOf(names));
  }

  @Override
  public Map<String, @Nullable Exception> addTopicsWithResults(NewTopic... topics) {
    Map<String, @Nullable Exception> results = new HashMap<>();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", getBrokersAsString()))) {
      for (var topic : admin.createTopics(List.of(topics)).values().entrySet()) {
        try {
          topic.getValue().get();
          declared.cluster().awaitTopic(topic.getKey());
          declared.topics().add(topic.getKey());
          results.put(topic.getKey(), null);
        } catch (ExecutionException e) {
          results.put(topic.getKey(), e);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new KafkaException("interrupted while topics are created", e);
    }
    return results;
  }

  private NewTopic[] topicsOf(String... names) {
    return Arrays.stream(names)
        .map(name -> new NewTopic(name, getPartitionsPerTopic(), (short) -1))
        .toArray(NewTopic[]::new);
  }

  @Override
  public void consumeFromEmbeddedTopics(
      Consumer<?, ?> consumer, boolean seekToEnd, String... topics) {
    List<String> unknown = Arrays.stream(topics).filter(it -> !getTopics().contains(it)).toList();
    if (!unknown.isEmpty()) {
      throw new IllegalStateException(unknown + " is not among the test's topics " + getTopics());
    }
    AtomicBoolean isAssigned = new AtomicBoolean();
    consumer.subscribe(
        List.of(topics),
        new ConsumerRebalanceListener() {
          @Override
          public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

          @Override
          public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            isAssigned.set(isAssigned.get() || !partitions.isEmpty());
          }
        });
    long endNs = System.nanoTime() + TestNode.PATIENCE.toNanos();
    while (!isAssigned.get()) {
      if (endNs - System.nanoTime() < 0) {
        throw new IllegalStateException("the consumer got no partition of " + List.of(topics));
      }
      consumer.poll(Duration.ofMillis(50));
    }
    Set<TopicPartition> assigned = consumer.assignment();
    if (seekToEnd) {
      consumer.seekToEnd(assigned);
    } else {
      consumer.seekToBeginning(assigned);
    }
    // Seeks are lazy. Resolve them now, or they would skip the records that the test sends next.
    assigned.forEach(consumer::position);
  }

  @Override
  public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... topics) {
    consumeFromEmbeddedTopics(consumer, false, topics);
  }

  @Override
  public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
    consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
  }

  @Override
  public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
    consumeFromEmbeddedTopics(consumer, false, topic);
  }

  @Override
  public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
    consumeFromEmbeddedTopics(consumer, seekToEnd, getTopics().toArray(String[]::new));
  }

  @Override
  public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
    consumeFromAllEmbeddedTopics(consumer, false);
  }

  @Override
  public void destroy() {
    declared.close();
  }

  @Override
  public EmbeddedKafkaBroker kafkaPorts(int... ports) {
    throw isRunning();
  }

  @Override
  public EmbeddedKafkaBroker brokerProperties(Map<String, String> properties) {
    throw isRunning();
  }

  @Override
  public EmbeddedKafkaBroker brokerListProperty(String name) {
    throw isRunning();
  }

  @Override
  public EmbeddedKafkaBroker adminTimeout(int seconds) {
    throw isRunning();
  }

  private static IllegalStateException isRunning() {
    return new IllegalStateException(
        "the cluster is already running: configure it in the annotation");
  }
}
