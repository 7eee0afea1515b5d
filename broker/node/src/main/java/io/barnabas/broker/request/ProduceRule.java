package io.barnabas.broker.request;

import io.barnabas.log.TopicPartition;
import io.barnabas.record.BatchRule;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Lets a feature validate the records that clients produce. Followers, mirrors and restores bypass
 * it.
 */
public interface ProduceRule {
  ProduceRule NONE = new ProduceRule() {};

  /**
   * Called on the connection's shard for each batch of a topic that has config overrides. Returns
   * null if no rule applies.
   *
   * @throws RefusedException if the client may not write to the partition
   */
  default @Nullable BatchRule forBatch(
      Call<?> call, TopicPartition partition, Map<String, String> topicConfigs) {
    return null;
  }
}
