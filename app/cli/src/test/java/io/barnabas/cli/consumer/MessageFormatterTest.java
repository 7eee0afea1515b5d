package io.barnabas.cli.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.client.TopicPartition;
import io.barnabas.client.consume.ConsumerRecord;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.coordinator.GroupMetadataKey;
import io.barnabas.protocol.coordinator.GroupMetadataValue;
import io.barnabas.protocol.coordinator.TransactionLogKey;
import io.barnabas.protocol.coordinator.TransactionLogValue;
import io.barnabas.record.TimestampType;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MessageFormatterTest {
  @Test
  void groupsArePrintedByTheirFormatterOnly() {
    ByteBuffer key = prefixed(2, new GroupMetadataKey().group("g"));
    ByteBuffer value = prefixed(0, new GroupMetadataValue().protocolType("consumer").generation(3));

    assertThat(printed("GroupMetadata", key, value))
        .startsWith(
            "{'key':{'type':2,'data':{'group':'g'}},'value':{'version':0,'data':{'protocolType':'consumer','generation':3,");
    assertThat(printed("GroupMetadata", key, null)).endsWith("'value':null}\n");
    assertThat(printed("Offsets", key, value)).isEmpty();
  }

  @Test
  void transactionsArePrinted() {
    ByteBuffer key = prefixed(0, new TransactionLogKey().transactionalId("tx"));
    ByteBuffer value = prefixed(0, new TransactionLogValue().producerId(9));

    assertThat(printed("TransactionLog", key, value))
        .startsWith(
            "{'key':{'type':0,'data':{'transactionalId':'tx'}},'value':{'version':0,'data':{'producerId':9,");
  }

  private static ByteBuffer prefixed(int prefix, Message message) {
    MessageWriter out = new MessageWriter();
    out.writeShort((short) prefix);
    message.write(out, (short) 0);
    return out.toOutbound().bytes();
  }

  private static String printed(String name, ByteBuffer key, ByteBuffer value) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    MessageFormatter.of(
            "org.apache.kafka.tools.consumer." + name + "MessageFormatter",
            FormatConfig.from(Map.of()),
            new PrintStream(out, true, UTF_8))
        .print(
            new ConsumerRecord<>(
                new TopicPartition("t", 0),
                0,
                0,
                TimestampType.CREATE_TIME,
                key,
                value,
                List.of(),
                0));
    return out.toString(UTF_8).replace('"', '\'');
  }
}
