package io.barnabas.plugin;

import static io.barnabas.plugin.PluginNode.CALLS;
import static io.barnabas.plugin.PluginNode.DIRECT;
import static io.barnabas.plugin.PluginNode.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.metadata.policy.ChangePolicy;
import io.barnabas.metadata.policy.Proposal;
import io.barnabas.protocol.ErrorCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.AlterConfigPolicy;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class KafkaPoliciesTest {
  private static final String TOPICS = "create.topic.policy.class.name=" + Rules.class.getName();
  private static final String CONFIGS = "alter.config.policy.class.name=" + Rules.class.getName();

  @AutoClose private final PluginNode node = new PluginNode();

  public static final class Rules implements CreateTopicPolicy, AlterConfigPolicy {
    @Override
    public void configure(Map<String, ?> configs) {}

    @Override
    public void validate(CreateTopicPolicy.RequestMetadata it) {
      switch (it.topic()) {
        case "ugly" -> throw new PolicyViolationException("an ugly name");
        case "wide" -> throw new InvalidPartitionsException("too wide");
        case "odd" -> throw new ConfigException("an odd value");
        case "broken" -> throw new AssertionError("a bug");
        default ->
            CALLS.add(
                "%s %s %s %s"
                    .formatted(
                        it.numPartitions(),
                        it.replicationFactor(),
                        it.replicasAssignments(),
                        it.configs()));
      }
    }

    @Override
    public void validate(AlterConfigPolicy.RequestMetadata it) {
      CALLS.add(it.resource().type() + " " + it.resource().name() + " " + it.configs());
    }

    @Override
    public void close() {
      CALLS.add("closed");
    }
  }

  private static Proposal topic(String name, List<List<Integer>> assigned) {
    return new Proposal.Topic(name, 2, 3, assigned, Map.of("a", "b"));
  }

  @Test
  void aPolicySeesCountsOrAssignmentsAndNullForADeletedConfig() {
    ChangePolicy policy = node.load(TOPICS, CONFIGS).policy().orElseThrow();
    Stream.of(
            topic("counted", List.of()),
            topic("assigned", List.of(List.of(1, 2), List.of(2, 3))),
            new Proposal.Configs(ConfigResource.ofGroup("g"), Collections.singletonMap("a", null)))
        .forEach(it -> Plugins.await(policy.validate(it, DIRECT)));
    assertThat(CALLS)
        .containsExactly(
            "2 3 null {a=b}", "null null {0=[1, 2], 1=[2, 3]} {a=b}", "GROUP g {a=null}");
  }

  @ParameterizedTest
  @CsvSource({
    "ugly, POLICY_VIOLATION, an ugly name, 0",
    "wide, INVALID_PARTITIONS, too wide, 0",
    "odd, INVALID_CONFIG, an odd value, 0",
    "broken, UNKNOWN_SERVER_ERROR, Rules failed, 1"
  })
  void aRefusalKeepsItsErrorAndTheNextChangeIsHeard(
      String name, ErrorCode error, String message, long failures) {
    ChangePolicy policy = node.load(TOPICS).policy().orElseThrow();
    assertRefused(policy.validate(topic(name, List.of()), DIRECT), error)
        .hasMessageContaining(message);
    Plugins.await(policy.validate(topic("pretty", List.of()), DIRECT));
    assertThat(node.failuresOf(Rules.class)).isEqualTo(failures);
  }

  @Test
  void aChangeWithoutAPolicyOfItsKindPasses() {
    ChangePolicy policy = node.load(CONFIGS).policy().orElseThrow();
    assertThat(policy.validate(topic("ugly", List.of()), DIRECT)).isCompleted();
  }

  @Test
  void aFailedStartClosesWhatWasLoaded() {
    assertThatThrownBy(() -> node.load(TOPICS, "alter.config.policy.class.name=com.acme.Absent"))
        .hasMessageContaining("com.acme.Absent was not found");
    assertThat(CALLS).containsExactly("closed");
  }
}
