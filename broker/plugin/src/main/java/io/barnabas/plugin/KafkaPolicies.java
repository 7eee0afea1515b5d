package io.barnabas.plugin;

import io.barnabas.config.PluginSettings;
import io.barnabas.metadata.policy.ChangePolicy;
import io.barnabas.metadata.policy.Proposal;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;

/**
 * Runs the plugins named by {@code create.topic.policy.class.name} and {@code
 * alter.config.policy.class.name}.
 */
record KafkaPolicies(
    Optional<Loaded<CreateTopicPolicy>> topics, Optional<Loaded<AlterConfigPolicy>> configs)
    implements ChangePolicy {
  /**
   * A loaded policy.
   *
   * @param turn serializes the calls: Kafka's controller uses a single thread, so a policy need not
   *     be thread-safe
   */
  record Loaded<P>(Plugin plugin, P policy, Lock turn) {
    CompletionStage<?> ask(Executor back, Consumer<P> question) {
      return plugin.call(
          back,
          () -> {
            turn.lockInterruptibly();
            try {
              question.accept(policy);
              return true;
            } catch (ConfigException e) {
              throw new RefusedException(ErrorCode.INVALID_CONFIG, String.valueOf(e.getMessage()));
            } catch (ApiException e) {
              throw new RefusedException(
                  Objects.requireNonNull(ErrorCode.forCode(Errors.forException(e).code())),
                  String.valueOf(e.getMessage()));
            } finally {
              turn.unlock();
            }
          });
    }
  }

  static Optional<ChangePolicy> of(PluginSettings settings, Function<String, Plugin> named) {
    var topics = load(CreateTopicPolicy.class, "create.topic.policy.class.name", settings, named);
    var configs = load(AlterConfigPolicy.class, "alter.config.policy.class.name", settings, named);
    return topics.isEmpty() && configs.isEmpty()
        ? Optional.empty()
        : Optional.of(new KafkaPolicies(topics, configs));
  }

  private static <P extends Configurable> Optional<Loaded<P>> load(
      Class<P> kind, String setting, PluginSettings settings, Function<String, Plugin> named) {
    return settings
        .classOf(setting)
        .map(named)
        .map(
            it ->
                new Loaded<>(
                    it,
                    it.configured(kind, setting, settings.originals()),
                    new ReentrantLock(true)));
  }

  @Override
  public CompletionStage<?> validate(Proposal proposal, Executor back) {
    Optional<CompletionStage<?>> asked =
        switch (proposal) {
          case Proposal.Topic it ->
              topics.map(loaded -> loaded.ask(back, policy -> policy.validate(metadataOf(it))));
          case Proposal.Configs it ->
              configs.map(loaded -> loaded.ask(back, policy -> policy.validate(metadataOf(it))));
        };
    return asked.orElseGet(() -> CompletableFuture.supplyAsync(() -> true, back));
  }

  private static CreateTopicPolicy.RequestMetadata metadataOf(Proposal.Topic topic) {
    Map<Integer, List<Integer>> assigned = new HashMap<>();
    topic.assigned().forEach(replicas -> assigned.put(assigned.size(), List.copyOf(replicas)));
    return assigned.isEmpty()
        ? new CreateTopicPolicy.RequestMetadata(
            topic.name(),
            topic.partitions(),
            (short) topic.replicas(),
            null,
            new HashMap<>(topic.configs()))
        : new CreateTopicPolicy.RequestMetadata(
            topic.name(), null, null, assigned, new HashMap<>(topic.configs()));
  }

  private static AlterConfigPolicy.RequestMetadata metadataOf(Proposal.Configs change) {
    return new AlterConfigPolicy.RequestMetadata(
        new ConfigResource(
            ConfigResource.Type.forId(change.resource().type().id()), change.resource().name()),
        new HashMap<>(change.values()));
  }
}
