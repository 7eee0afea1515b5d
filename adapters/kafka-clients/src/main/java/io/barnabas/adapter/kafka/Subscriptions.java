package io.barnabas.adapter.kafka;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.Consumer;
import io.barnabas.client.consume.RebalanceListener;
import io.barnabas.client.group.Subscription;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * A consumer's subscription or manual assignment. As in KafkaConsumer, a subscription takes effect
 * in the next poll.
 */
final class Subscriptions implements RebalanceListener {
  private final Consumer<?, ?> consumer;
  private final ConsumerMeters meters;
  private @Nullable Subscription wanted;
  private @Nullable Subscription joined;
  private @Nullable ConsumerRebalanceListener listener;

  Subscriptions(Consumer<?, ?> consumer, ConsumerMeters meters) {
    this.consumer = consumer;
    this.meters = meters;
  }

  /**
   * Returns the subscribed topics. For a pattern, these are the topics of the assigned partitions.
   */
  Set<String> topics() {
    return switch (wanted) {
      case null -> Set.of();
      case Subscription.Topics(Set<String> names) -> names;
      case Subscription.Matching ignored ->
          consumer.assignment().stream().map(TopicPartition::topic).collect(Collectors.toSet());
    };
  }

  void subscribe(@Nullable Collection<String> topics, @Nullable ConsumerRebalanceListener kafkas) {
    if (topics == null || topics.stream().anyMatch(topic -> topic == null || topic.isBlank())) {
      throw new IllegalArgumentException("topics can't be null or blank: " + topics);
    }
    if (topics.isEmpty()) {
      clear();
    } else {
      want(new Subscription.Topics(Set.copyOf(topics)), kafkas);
    }
  }

  void subscribe(@Nullable Pattern pattern, @Nullable ConsumerRebalanceListener kafkas) {
    if (pattern == null || pattern.pattern().isEmpty()) {
      throw new IllegalArgumentException("the pattern can't be null or empty");
    }
    want(Subscription.Matching.of(pattern), kafkas);
  }

  /** Subscribes to a pattern in RE2 syntax, which only the brokers can validate. */
  void subscribeRe2(@Nullable String regex, @Nullable ConsumerRebalanceListener kafkas) {
    if (regex == null || regex.isEmpty()) {
      throw new IllegalArgumentException("the pattern can't be null or empty");
    }
    want(new Subscription.Matching(regex), kafkas);
  }

  private void want(Subscription subscription, @Nullable ConsumerRebalanceListener kafkas) {
    if (wanted == null && !consumer.assignment().isEmpty()) {
      clear();
    }
    wanted = subscription;
    listener = kafkas;
  }

  /**
   * @param beforeChange runs while the old positions are still known
   */
  void assign(
      @Nullable Collection<org.apache.kafka.common.TopicPartition> partitions,
      Runnable beforeChange) {
    if (partitions == null
        || partitions.stream()
            .anyMatch(one -> one == null || one.topic() == null || one.topic().isBlank())) {
      throw new IllegalArgumentException("partitions need a topic: " + partitions);
    }
    if (partitions.isEmpty()) {
      clear();
    } else if (wanted != null) {
      throw new IllegalStateException("the consumer has a subscription: unsubscribe before assign");
    } else {
      beforeChange.run();
      consumer.assign(Conversions.ours(partitions));
      meters.assigned(consumer.assignment());
    }
  }

  void clear() {
    try {
      consumer.unsubscribe();
    } finally {
      wanted = null;
      joined = null;
      listener = null;
      meters.assigned(Set.of());
    }
  }

  void beforePoll() {
    if (wanted == null && consumer.assignment().isEmpty()) {
      throw new IllegalStateException(
          "the consumer has no subscription or assignment: call subscribe or assign first");
    }
    if (wanted != null && !wanted.equals(joined)) {
      consumer.subscribe(wanted, this);
      joined = wanted;
    }
  }

  @Override
  public void onPartitionsAssigned(Set<TopicPartition> partitions) {
    meters.rebalances.increment();
    meters.assigned(consumer.assignment());
    tell(kafkas -> kafkas.onPartitionsAssigned(Conversions.kafkas(partitions)));
  }

  @Override
  public void onPartitionsRevoked(Set<TopicPartition> partitions) {
    tell(kafkas -> kafkas.onPartitionsRevoked(Conversions.kafkas(partitions)));
  }

  @Override
  public void onPartitionsLost(Set<TopicPartition> partitions) {
    meters.assigned(Set.of());
    tell(kafkas -> kafkas.onPartitionsLost(Conversions.kafkas(partitions)));
  }

  private void tell(java.util.function.Consumer<ConsumerRebalanceListener> call) {
    try {
      Optional.ofNullable(listener).ifPresent(call);
    } catch (KafkaException e) {
      throw e;
    } catch (RuntimeException e) {
      throw new KafkaException("the rebalance listener failed", e);
    }
  }
}
