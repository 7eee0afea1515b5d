package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares what group members observe with and without each setting. */
class GroupSettingEffectsTest {
  /**
   * Each line has a broker-level bound, a group config, and whether the bound allows or refuses
   * that config. The default bound does the opposite.
   */
  private static final String BOUNDS =
"""
group.consumer.max.assignment.interval.ms=2000 consumer.assignment.interval.ms=2001 refuses
group.consumer.min.assignment.interval.ms=500 consumer.assignment.interval.ms=499 refuses
group.consumer.max.heartbeat.interval.ms=6000 consumer.heartbeat.interval.ms=6001 refuses
group.consumer.max.session.timeout.ms=90000 consumer.session.timeout.ms=90000 allows
group.share.max.assignment.interval.ms=2000 share.assignment.interval.ms=2001 refuses
group.share.min.assignment.interval.ms=500 share.assignment.interval.ms=499 refuses
group.share.max.delivery.count.limit=25 share.delivery.count.limit=25 allows
group.share.min.delivery.count.limit=4 share.delivery.count.limit=3 refuses
group.share.max.heartbeat.interval.ms=6000 share.heartbeat.interval.ms=6001 refuses
group.share.min.heartbeat.interval.ms=1000 share.heartbeat.interval.ms=1000 allows
group.share.max.partition.max.record.locks=3000 share.partition.max.record.locks=3001 refuses
group.share.min.partition.max.record.locks=200 share.partition.max.record.locks=199 refuses
group.share.max.record.lock.duration.ms=40000 share.record.lock.duration.ms=40001 refuses
group.share.max.session.timeout.ms=50000 share.session.timeout.ms=50001 refuses
group.share.min.session.timeout.ms=10000 share.session.timeout.ms=10000 allows
group.streams.max.assignment.interval.ms=2000 streams.assignment.interval.ms=2001 refuses
group.streams.min.assignment.interval.ms=500 streams.assignment.interval.ms=499 refuses
group.streams.max.heartbeat.interval.ms=6000 streams.heartbeat.interval.ms=6001 refuses
group.streams.max.session.timeout.ms=50000 streams.session.timeout.ms=50001 refuses
group.streams.max.standby.replicas=3 streams.num.standby.replicas=3 allows
group.streams.min.task.offset.interval.ms=20000 streams.task.offset.interval.ms=19999 refuses
""";

  @Test
  void aBoundDecidesWhatAGroupMaySet() {
    List<String[]> rows = BOUNDS.lines().map(it -> it.split(" ", -1)).toList();
    SettingTrial usual = SettingTrial.with("");
    SettingTrial bounded =
        SettingTrial.with(rows.stream().map(it -> it[0]).collect(Collectors.joining(" ")));
    for (String[] row : rows) {
      List<ErrorCode> errors =
          Stream.of(usual, bounded)
              .map(it -> it.alter(SettingTrial.GROUP, row[0], row[1]))
              .toList();
      assertThat(row[2].equals("refuses") ? errors : errors.reversed())
          .as(row[0])
          .containsExactly(ErrorCode.NONE, ErrorCode.INVALID_CONFIG);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
consumer | newcomer assigned in 2 s | true | false | group.consumer.assignment.interval.ms=15000 consumer.assignment.interval.ms=15000
share | newcomer assigned in 2 s | true | false | group.share.assignment.interval.ms=15000 share.assignment.interval.ms=15000
streams | newcomer assigned in 2 s | true | false | group.streams.assignment.interval.ms=15000 streams.assignment.interval.ms=15000
consumer | pattern matched every 11 s | false | true | group.consumer.regex.refresh.interval.ms=10000
share | interval | 5000 | 7000 | group.share.heartbeat.interval.ms=7000 share.heartbeat.interval.ms=7000
streams | interval | 5000 | 7000 | streams.heartbeat.interval.ms=7000
share | silent for 50 s | UNKNOWN_MEMBER_ID | NONE | group.share.session.timeout.ms=60000 share.session.timeout.ms=60000
streams | silent for 50 s | UNKNOWN_MEMBER_ID | NONE | streams.session.timeout.ms=60000
share | second member | NONE | GROUP_MAX_SIZE_REACHED | group.share.max.size=1
streams | second member | NONE | GROUP_MAX_SIZE_REACHED | group.streams.max.size=1
streams | tasks at once | 0 | 1 | streams.initial.rebalance.delay.ms=0
streams | standby tasks | 0 | 1 | streams.num.standby.replicas=1
streams | tags missed | false | true | group.streams.rack.aware.assignment.tags=zone streams.rack.aware.assignment.tags=zone
streams | offset interval | 60000 | 20000 | group.streams.task.offset.interval.ms=20000 streams.task.offset.interval.ms=20000
streams | recovery lag | 10000 | 0 | group.streams.acceptable.recovery.lag=0 streams.acceptable.recovery.lag=0
""")
  void eachOfTheseSettingsChangesWhatAMemberSees(
      String type, String probe, String without, String with, String lines) {
    assertEffect("", lines, it -> new MemberProbe(it, type).observe(probe), without, with);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
deliveries in 5 s | 5 | 2 | group.share.delivery.count.limit=2 | ''
deliveries in 5 s | 2 | 3 | share.retry.backoff.max.ms=2000 | share.retry.backoff.ms=2000
records held | 300 | 100 | group.share.partition.max.record.locks=100 | ''
redelivered in 20 s | false | true | group.share.record.lock.duration.ms=15000 | ''
second session | NONE | SHARE_SESSION_LIMIT_REACHED | group.share.max.share.sessions=1 | ''
renewal | NONE | INVALID_RECORD_STATE | share.renew.acknowledge.enable=false | ''
dead letter topic made | false | true | errors.deadletterqueue.topic.name.prefix=dead. errors.deadletterqueue.topic.name.prefix= | errors.deadletterqueue.auto.create.topics.enable=true errors.deadletterqueue.topic.name=dead.t
write on a slow disk | NONE | COORDINATOR_NOT_AVAILABLE | share.coordinator.write.timeout.ms=200 | ''
assigned soon after an outage | false | true | group.share.initialize.retry.interval.ms=500 | ''
codec of the state | NONE | GZIP | share.coordinator.state.topic.compression.codec=1 | ''
""")
  void eachOfTheseSettingsChangesDelivery(
      String probe, String without, String with, String lines, String beside) {
    assertEffect(beside, lines, it -> new DeliveryProbe(it).observe(probe), without, with);
  }

  @ParameterizedTest
  @CsvSource({"group.share.assignors, simple", "group.streams.assignors, sticky"})
  void anAssignorThatThereIsNotStopsTheStart(String name, String only) {
    assertThat(new SimulatedBroker(1).set(name, only + ",com.example.Mine").failedStart())
        .hasMessageContainingAll(name, "the only supported assignor is " + only);
  }

  @Test
  void aGroupCanNameOnlyTheAssignorThatThereIs() {
    SettingTrial trial = SettingTrial.with("streams.assignor.name=sticky");

    assertThat(trial.trySet("streams.assignor.name=mine")).isEqualTo(ErrorCode.INVALID_CONFIG);
    assertThat(new MemberProbe(trial, "streams").observe("newcomer assigned in 2 s"))
        .isEqualTo(true);
  }

  @Test
  void offsetsAreWrittenWithTheirCodec() {
    assertEffect(
        "",
        "offsets.topic.compression.codec=4",
        it -> {
          new SettingProbe(it.broker()).observe("commit");
          return it.batches("__consumer_offsets").getFirst().compression();
        },
        "NONE",
        "ZSTD");
  }

  @Test
  void theCoordinatorsTopicsGetTheirSegmentSizes() {
    SettingTrial trial =
        SettingTrial.with(
            "transaction.state.log.segment.bytes=2000000 share.coordinator.state.topic.segment.bytes=3000000");
    trial.findCoordinator(1, "id");
    trial.findCoordinator(2, "g:" + trial.topicId() + ":0");

    var topics =
        Stream.of("__transaction_state", "__share_group_state")
            .map(
                it ->
                    new DescribeConfigsRequest.DescribeConfigsResource()
                        .resourceType(SettingTrial.TOPIC)
                        .resourceName(it)
                        .configurationKeys(List.of("segment.bytes")));
    DescribeConfigsResponse described =
        trial.ask(4, new DescribeConfigsRequest().resources(topics.toList()));
    assertThat(described.results())
        .map(it -> it.configs().getFirst().value())
        .containsExactly("2000000", "3000000");
  }

  private static void assertEffect(
      String beside,
      String lines,
      Function<SettingTrial, Object> probe,
      String without,
      String with) {
    assertThat(probe.apply(SettingTrial.with(beside))).as("without " + lines).hasToString(without);
    for (String line : lines.split(" ", -1)) {
      for (SettingTrial trial : SettingTrial.eachWay(beside, line)) {
        assertThat(probe.apply(trial)).as(line).hasToString(with);
      }
    }
  }
}
