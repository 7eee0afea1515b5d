package io.barnabas.conformance.tool;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.quorum.FeaturesCommand;
import io.barnabas.conformance.broker.BrokerProcess;
import io.barnabas.conformance.broker.BrokerSettings;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.wire.Wire;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatRequest;
import io.barnabas.protocol.message.ConsumerGroupHeartbeatResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** kafka-features.sh changes levels, and prints what Kafka's own tool prints. */
class FeaturesToolTest {
  @Test
  void aFeatureIsSwitchedOffAndOnAgain(@TempDir Path folder) throws IOException {
    try (BrokerProcess process = BrokerProcess.start(BrokerSettings.in(folder));
        Wire wire = Wire.to(process.broker())) {
      String server = "--bootstrap-server " + process.broker().bootstrapServers();
      assertThat(both(server + " disable --feature group.version"))
          .isEqualTo("group.version was disabled.\n");
      assertThat(heartbeat(wire)).isEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
      assertThat(ours(server + " upgrade --feature group.version=1 --dry-run"))
          .isEqualTo("group.version can be upgraded to 1.\n");
      assertThat(ours(server + " describe"))
          .containsPattern("group.version.*FinalizedVersionLevel: 0");
      assertThat(ours(server + " upgrade --release-version 4.4"))
          .contains("group.version was upgraded to 1.");
      assertThat(heartbeat(wire)).isNotEqualTo(ErrorCode.UNSUPPORTED_VERSION.code());
      assertThat(ours(server + " downgrade --feature transaction.version=1"))
          .isEqualTo("transaction.version was downgraded to 1.\n");
      assertThat(both(server + " downgrade --feature metadata.version=30"))
          .startsWith("Could not downgrade metadata.version to 30.");
    }
  }

  private static short heartbeat(Wire wire) throws IOException {
    return ((ConsumerGroupHeartbeatResponse)
            wire.call(
                ApiKey.CONSUMER_GROUP_HEARTBEAT,
                1,
                new ConsumerGroupHeartbeatRequest().groupId("g")))
        .errorCode();
  }

  private static String both(String arguments) throws IOException {
    String output = ours(arguments);
    Command kafkas =
        Tools.ofKafka("org.apache.kafka.tools.FeatureCommand", List.of(arguments.split(" ")));
    assertThat(output).as(kafkas.errors()).isEqualTo(kafkas.output());
    return output;
  }

  private static String ours(String arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Tool.run(
        FeaturesCommand::create,
        new Console(InputStream.nullInputStream(), new PrintStream(out, true, UTF_8), System.err),
        arguments.split(" "));
    return out.toString(UTF_8);
  }
}
