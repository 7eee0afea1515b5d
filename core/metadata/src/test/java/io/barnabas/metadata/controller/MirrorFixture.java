package io.barnabas.metadata.controller;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.ImageDifference;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.metadata.mirror.MirrorTopic;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.message.BrokerRegistrationRequest;
import io.barnabas.protocol.message.DeleteTopicsRequest;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A controller with one broker, the link "old" and its topic "orders" of two partitions. */
abstract class MirrorFixture {
  static final Map<String, String> SETTINGS =
      Map.of("bootstrap.servers", "localhost:1", "mirror.topics.include", "ord.*");
  final ControllerFixture cluster = new ControllerFixture();

  @BeforeEach
  void link() {
    var registration = ControllerFixture.registration(1);
    registration
        .request()
        .features(
            Stream.concat(FeatureRange.ofThisRelease().stream(), Stream.of(MirrorLink.FEATURE))
                .map(
                    it ->
                        new BrokerRegistrationRequest.Feature()
                            .name(it.name())
                            .minSupportedVersion(it.lowest())
                            .maxSupportedVersion(it.highest()))
                .toList());
    cluster.run(
        new Command.BrokerHeartbeat(
            ControllerFixture.heartbeat(1, cluster.run(registration).brokerEpoch())));
    run(new Create(SETTINGS));
    run(new Pin(old().revision(), "their id"));
    assertThat(mirror("orders", 2)).isNull();
  }

  ClusterImage image() {
    return cluster.controller.image();
  }

  MirrorLink old() {
    return MirrorLink.of(image(), "old").orElseThrow();
  }

  MirrorTopic orders() {
    return MirrorTopic.of(image(), "orders").orElseThrow();
  }

  /** Returns the error message, or null on success. */
  String mirror(String topic, int partitions) {
    return cluster
        .create(
            new MirrorOrigin("old", new Uuid(3, 4))
                .addTo(ControllerFixture.topic(topic, partitions, 1)))
        .topics()
        .getFirst()
        .errorMessage();
  }

  void deleteOrders() {
    cluster.run(new Command.DeleteTopics(new DeleteTopicsRequest().topicNames(List.of("orders"))));
  }

  void send(String link, MirrorCommand command) {
    MirrorWire.check(
        cluster.run(new Command.IncrementalAlterConfigs(MirrorWire.request(link, command))));
  }

  /** Runs a command, and checks that it survives a crash and is idempotent. */
  void run(MirrorCommand command) {
    send("old", command);
    ClusterImage once = image();
    cluster.crashAndReopen();
    send("old", command);
    assertThat(ImageDifference.records(once, image())).isEmpty();
  }

  void refused(MirrorCommand command, String words) {
    ClusterImage before = image();
    assertThatThrownBy(() -> send("old", command))
        .isInstanceOf(RefusedException.class)
        .hasMessageContaining(words)
        .hasMessageNotContaining("s3cr3t");
    assertThat(image()).isEqualTo(before);
  }
}
