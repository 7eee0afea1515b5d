package io.barnabas.broker.share;

import io.barnabas.broker.cluster.ControllerClient;
import io.barnabas.environment.Shard;
import io.barnabas.metadata.controller.Command;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.message.CreateTopicsRequest.CreatableTopic;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/**
 * Asks the controller to create topics. Concurrent callers on this shard share one request per
 * topic.
 */
final class TopicCreation {
  private final Shard shard;
  private final ControllerClient controller;
  private final Map<String, CompletionStage<Void>> underWay = new HashMap<>();

  TopicCreation(Shard shard, ControllerClient controller) {
    this.shard = shard;
    this.controller = controller;
  }

  /** Completes when the topic exists, although it may not be in this broker's metadata yet. */
  CompletionStage<Void> create(CreatableTopic topic) {
    return underWay.computeIfAbsent(
        topic.name(),
        name ->
            controller
                .submit(
                    shard,
                    new Command.CreateTopics(new CreateTopicsRequest().topics(List.of(topic))))
                .whenCompleteAsync((_, _) -> underWay.remove(name), shard)
                .thenAccept(
                    response -> {
                      var result = ShareStateMessages.only(response.topics());
                      if (result.errorCode() != ErrorCode.TOPIC_ALREADY_EXISTS.code()) {
                        ShareStateMessages.requireSuccess(
                            result.errorCode(), result.errorMessage());
                      }
                    }));
  }
}
