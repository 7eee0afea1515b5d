package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Applies the house rules to the whole checkout. */
class HouseRulesTest {
  private static final Checkout CHECKOUT = Checkout.around(Path.of(""));
  private static final List<JavaSource> SOURCES =
      JavaSource.parseAll(
          CHECKOUT.files(".java").stream().collect(Collectors.toMap(f -> f, CHECKOUT::read)));

  /** Kafka's classes, generated messages and other people's names that documents may quote. */
  private static final Set<String> FOREIGN =
      Set.of(
          "DumpLogSegments",
          // Kafka's names in ACLs
          "DescribeConfigs",
          "TransactionalId",
          // Strimzi's resources
          "KafkaNodePool",
          "KafkaRebalance",
          "KafkaTopic",
          "KafkaUser",
          // Kafka's, in the glossary
          "UnifiedLog",
          "LocalLog",
          "ReplicaManager",
          "ReplicaFetcherThread",
          "AlterPartitionManager",
          "DelayedProduce",
          "DelayedFetch",
          "KafkaApis",
          "SocketServer",
          "RequestChannel",
          "GroupCoordinatorService",
          "QuorumController",
          "MetadataImage",
          "LogManager",
          "ProducerStateManager",
          "LeaderEpochFileCache",
          "ErrorProne",
          "NullAway",
          "HdrHistogram",
          "CompletionStage",
          "ByteBuffer",
          "ApiVersions");

  private static List<Finding> findings(JavaRule rule) {
    return SOURCES.stream().flatMap(source -> rule.check(source).stream()).toList();
  }

  @Test
  void files_methods_and_constructors_keep_their_size() {
    LongFiles exceptions = new LongFiles(CHECKOUT.read(LongFiles.LIST));
    assertThat(findings(new SizeRule(exceptions))).isEmpty();
    assertThat(exceptions.check(SOURCES)).isEmpty();
  }

  @Test
  void imports_keep_to_the_layers() {
    assertThat(findings(new LayeringRule())).isEmpty();
  }

  @Test
  void each_module_has_one_package_root() {
    assertThat(RootRule.check(SOURCES)).isEmpty();
  }

  @Test
  void only_the_clients_packages_form_cycles() {
    assertThat(new CycleRule(SOURCES).check(CHECKOUT.read(CycleRule.LIST)))
        .as("see the head of %s", CycleRule.LIST)
        .isEmpty();
  }

  @Test
  void every_test_belongs_to_a_tier() {
    assertThat(findings(new TierRule(CHECKOUT::read))).isEmpty();
  }

  @Test
  void the_core_is_deterministic() {
    assertThat(findings(new DeterminismRule())).isEmpty();
  }

  @Test
  void documents_name_what_is_there() {
    DocumentRule rule = new DocumentRule(CHECKOUT, FOREIGN);
    Stream<Finding> findings =
        CHECKOUT.files(".md").stream().flatMap(file -> rule.check(file).stream());
    assertThat(findings).isEmpty();
  }
}
