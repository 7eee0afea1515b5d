package io.barnabas.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.Topics;
import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.ConfigType;
import io.barnabas.config.PropertiesText;
import io.barnabas.config.UpdateMode;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterConfigsResource;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest.AlterableConfig;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares what a client observes when a setting is absent, set statically, and set dynamically.
 */
@Tag("slow")
class SettingEffectsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
log.message.timestamp.after.max.ms | 9223372036854775807 | 8 hours ahead | INVALID_TIMESTAMP | NONE
log.message.timestamp.difference.max.ms | 9223372036854775807 | 8 hours ahead | INVALID_TIMESTAMP | NONE
inter.broker.protocol.version | 2.8 | 8 hours ahead | INVALID_TIMESTAMP | NONE
log.message.timestamp.difference.max.ms | 60000 | 8 hours behind | NONE | INVALID_TIMESTAMP
log.message.timestamp.before.max.ms | 60000 | 8 hours behind | NONE | INVALID_TIMESTAMP
log.message.timestamp.type | LogAppendTime | append time | false | true
message.max.bytes | 500000 | large keyless record | NONE | MESSAGE_TOO_LARGE
log.cleanup.policy | compact | large keyless record | NONE | INVALID_RECORD
log.cleanup.policy | '' | start of expired | 2 | 0
log.retention.bytes | 0 | start after 6 min | 0 | 2
log.retention.ms | 1000 | start after 6 min | 0 | 2
log.retention.minutes | 1 | start after 6 min | 0 | 2
log.retention.hours | 1 | start of old records | 0 | 2
log.retention.ms | -1 | start of expired | 2 | 0
log.retention.hours | -1 | start of expired | 2 | 0
log.retention.check.interval.ms | 9223372036854775807 | start of expired | 2 | 0
log.segment.bytes | 1048576 | start of old and new | 0 | 1
log.roll.ms | 60000 | start of old and new | 0 | 1
log.roll.hours | 1 | start of old and new | 0 | 1
advertised.host.name | 127.0.0.2 | advertised address | 127.0.0.1:9092 | 127.0.0.2:9092
advertised.port | 19092 | advertised address | 127.0.0.1:9092 | 127.0.0.1:19092
max.incremental.fetch.session.cache.slots | 0 | fetch session | true | false
group.min.session.timeout.ms | 11000 | join for 10 s | NONE | INVALID_SESSION_TIMEOUT
group.max.session.timeout.ms | 9000 | join for 10 s | NONE | INVALID_SESSION_TIMEOUT
offset.metadata.max.bytes | 3 | commit | NONE | OFFSET_METADATA_TOO_LARGE
offsets.retention.minutes | 1 | offset after 11 min | 5 | -1
group.max.size | 1 | second classic member | NONE | GROUP_MAX_SIZE_REACHED
offsets.commit.timeout.ms | 200 | commit on a slow disk | NONE | COORDINATOR_NOT_AVAILABLE
group.consumer.max.size | 1 | second member | NONE | GROUP_MAX_SIZE_REACHED
group.consumer.assignors | range | second member | NONE | UNSUPPORTED_ASSIGNOR
transaction.max.timeout.ms | 30000 | transaction of 1 min | NONE | INVALID_TRANSACTION_TIMEOUT
producer.id.expiration.ms | 1000 | sequence gap after 11 min | OUT_OF_ORDER_SEQUENCE_NUMBER | NONE
""")
  void aSettingHasItsEffect(String name, String value, String probe, String without, String with) {
    assertThat(observe(started(Map.of()), probe)).as("without " + name).isEqualTo(without);
    assertThat(observe(started(Map.of(name, value)), probe))
        .as(name + " in the file")
        .isEqualTo(with);
    if (ConfigTable.BROKER.require(name).updateMode() != UpdateMode.READ_ONLY) {
      SimulatedBroker broker = started(Map.of());
      set(broker, name, value);
      assertThat(observe(broker, probe)).as(name + " at run time").isEqualTo(with);
    }
  }

  /** These settings take effect only in combination with another setting. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
offsets.retention.minutes=1 | offsets.retention.check.interval.ms=3600000 | offset after 11 min | -1 | 5
producer.id.expiration.ms=1000 | producer.id.expiration.check.interval.ms=3600000 | sequence gap after 11 min | NONE | OUT_OF_ORDER_SEQUENCE_NUMBER
transaction.remove.expired.transaction.cleanup.interval.ms=60000 | transactional.id.expiration.ms=1000 | epoch after 2 min | 1 | 0
transactional.id.expiration.ms=1000 | transaction.remove.expired.transaction.cleanup.interval.ms=60000 | epoch after 2 min | 1 | 0
log.cleanup.policy=compact | log.cleaner.enable=false | oldest record of one key | 1 | 0
log.cleanup.policy=compact | log.cleaner.min.compaction.lag.ms=86400000000 | oldest record of one key | 1 | 0
""")
  void aSecondSettingHasItsEffect(
      String first, String second, String probe, String without, String with) {
    assertThat(observe(started(PropertiesText.parse(first, List.of())), probe)).isEqualTo(without);
    assertThat(observe(started(PropertiesText.parse(first, List.of(second))), probe))
        .isEqualTo(with);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBrokerAdvertisedElsewhereLeavesLoopbackOnlyIfAllowed(boolean isAllowed) {
    SimulatedBroker broker =
        new SimulatedBroker(1)
            .set("host.name", "localhost")
            .set("advertised.host.name", "192.0.2.1")
            .set("host.name.auto.expose", "" + isAllowed);
    broker.unset("listeners");
    broker.start();

    assertThat(broker.listenedAt().getFirst().getAddress().isAnyLocalAddress())
        .isEqualTo(isAllowed);
  }

  /** Users write Long.MAX_VALUE to mean "never" or "no limit", so no deadline may overflow. */
  @Test
  void theLargestTimeMeansNever() {
    List<String> broken = new ArrayList<>();
    for (ConfigKey key : ConfigTable.BROKER.keys()) {
      if (key.used() && key.type() == ConfigType.LONG && key.name().matches(".*[.](ms|seconds)")) {
        SimulatedBroker broker = started(Map.of(key.name(), Long.toString(Long.MAX_VALUE)));
        if (!observe(broker, "commit").equals("NONE")
            || !observe(broker, "8 hours behind").equals("NONE")) {
          broken.add(key.name());
        }
      }
    }
    assertThat(broken).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "log.flush.offset.checkpoint.interval.ms",
    "replica.high.watermark.checkpoint.interval.ms"
  })
  void anIntervalOfZeroLetsTimePass(String name) {
    assertThat(observe(started(Map.of(name, "0")), "commit")).isEqualTo("NONE");
  }

  private static SimulatedBroker started(Map<String, String> settings) {
    SimulatedBroker broker =
        new SimulatedBroker(1)
            .set("offsets.topic.num.partitions", "1")
            .set("transaction.state.log.num.partitions", "1")
            .set("log.journal.file.bytes", "2097152");
    settings.forEach(broker::set);
    broker.start();
    new Topics(broker.connect()).create("t", 1);
    return broker;
  }

  private static String observe(SimulatedBroker broker, String probe) {
    return new SettingProbe(broker).observe(probe).toString();
  }

  private static void set(SimulatedBroker broker, String name, String value) {
    var node =
        new AlterConfigsResource()
            .resourceType(ConfigResource.Type.BROKER.id())
            .resourceName("1")
            .configs(List.of(new AlterableConfig().name(name).value(value)));
    IncrementalAlterConfigsResponse response =
        broker.connect().ask(1, new IncrementalAlterConfigsRequest().resources(List.of(node)));
    assertThat(response.responses().getFirst().errorCode()).isZero();
  }
}
