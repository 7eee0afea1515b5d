package io.barnabas.conformance.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.KafkaServer;
import io.barnabas.conformance.broker.Make;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the slips of docs/accidents.md, and compares the results with its table. With {@code
 * -Daccidents.kafka=true}, it does so for Apache Kafka's column.
 */
@Tag("long")
class AccidentsPageTest {
  private static final boolean IS_KAFKA = Boolean.getBoolean("accidents.kafka");

  @TempDir Path folder;

  interface Slip {
    String play(Slips slips) throws Exception;
  }

  static Stream<Arguments> slips() {
    return Stream.of(
        row("One of three brokers is lost", Slips::oneOfThreeBrokersIsLost),
        row("Two of three replicas are stopped", Slips::theLastOfThreeReplicasLosesItsDisk),
        row("With a minimum of two", Slips::replicasAreAddedUnderAMinimumOfTwo),
        row("Data that is kept for a year", Slips::theRetentionIsLeftOut),
        row("Secured data", Slips::theSecuritySettingsAreLeftOut),
        row("A broker is cloned", Slips::aCloneTakesTheIdOfItsOriginal),
        row("Records are deleted", Slips::theCheckpointOfADeletionIsLost),
        row("A producer stamps", Slips::recordsAreStampedInSeconds),
        row("The clock is 30 days ahead", Slips::theClockIsAMonthAheadForAWhile),
        row("A group pauses", Slips::aGroupPausesForEightDays),
        row("Partitions are added", Slips::partitionsAreAddedWhileAGroupIsStopped),
        row("An unclean election", Slips::anUncleanElectionPassesOverTheLeader),
        row("An only replica", Slips::anOnlyReplicaIsLost));
  }

  private static Arguments row(String start, Slip slip) {
    return Arguments.argumentSet(start, start, slip);
  }

  @ParameterizedTest
  @MethodSource("slips")
  void theResultIsThatOfTheManual(String start, Slip slip) throws Exception {
    String result;
    try (Slips slips = new Slips(IS_KAFKA ? KafkaServer.V4_4.make() : Make.barnabas(), folder)) {
      result = slip.play(slips);
    }
    System.out.println(start + ": " + result);

    assertThat(Files.readAllLines(Path.of("../../docs/accidents.md")))
        .filteredOn(it -> it.startsWith("| " + start))
        .map(it -> it.split("\\|", -1)[IS_KAFKA ? 3 : 2].strip())
        .containsExactly(result);
  }
}
