package io.barnabas.broker.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.simulated.Topics;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.CreateTopicsRequest;
import io.barnabas.protocol.mirror.MirrorCommand.Create;
import io.barnabas.protocol.mirror.MirrorCommand.Pin;
import io.barnabas.protocol.mirror.MirrorOrigin;
import io.barnabas.protocol.mirror.MirrorWire;
import io.barnabas.protocol.primitive.Uuid;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MirrorRestoreTest {
  @Test
  void aRestoredMirrorStaysReadOnlyAndItsSecretIsEncryptedInTheBucket() throws IOException {
    BackedUpNode node = new BackedUpNode().start();
    MirrorWire.check(
        node.client.ask(
            1,
            MirrorWire.request(
                "old",
                new Create(
                    Map.of("bootstrap.servers", "127.0.0.1:1", "ssl.key.password", "s3cr3t")))));
    MirrorWire.check(
        node.client.ask(
            1,
            MirrorWire.request(
                "old", new Pin(MirrorLink.all(node.image).getFirst().revision(), "source"))));
    node.create(
        new MirrorOrigin("old", Uuid.ZERO)
            .addTo(
                new CreateTopicsRequest.CreatableTopic()
                    .name("orders")
                    .numPartitions(1)
                    .replicationFactor((short) 1)));
    node.awaitBackup();
    var before = node.image.mirroring();
    assertThat(node.bucket.content().values())
        .isNotEmpty()
        .noneMatch(
            it -> StandardCharsets.ISO_8859_1.decode(it.duplicate()).toString().contains("s3cr3t"));
    node.restore().start();
    assertThat(node.image.mirroring()).hasSize(2).isEqualTo(before);
    assertThat(Topics.error(node.topics.produce("orders", 0, Topics.batch(1))))
        .isEqualTo(ErrorCode.POLICY_VIOLATION);
  }
}
