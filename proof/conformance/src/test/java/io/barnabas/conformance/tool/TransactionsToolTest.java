package io.barnabas.conformance.tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.broker.Tools;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.FailedOperationException;
import io.barnabas.conformance.client.Incoming;
import io.barnabas.conformance.client.OfficialConsumer;
import io.barnabas.conformance.client.OfficialTransactions;
import io.barnabas.conformance.client.Outgoing;
import io.barnabas.conformance.client.Reading;
import io.barnabas.conformance.client.Topics;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Shows and ends transactions of an official producer, with our tool and with Kafka's. */
@ExtendWith(SharedBroker.class)
class TransactionsToolTest {
  private Broker broker;
  private String id = "";
  private String topic = "";
  private OfficialTransactions producer;

  @BeforeEach
  void begin(Broker shared) {
    broker = shared;
    id = Topics.name("tool");
    topic = Topics.create(broker, "tool");
    producer = Clients.newest(broker).transactions(id);
    producer.init();
    producer.begin();
    producer.send(List.of(Outgoing.of(topic, 0, null, "undecided")));
  }

  @AfterEach
  void end() {
    producer.close();
  }

  private Command barnabas(String arguments) throws IOException {
    return Tools.ofBarnabas(
        "io.barnabas.cli.transactions.TransactionsCommand", connected(arguments));
  }

  private Command kafka(String arguments) throws IOException {
    return Tools.ofKafka("org.apache.kafka.tools.TransactionsCommand", connected(arguments));
  }

  private List<String> connected(String arguments) {
    List<String> all = new ArrayList<>(List.of("--bootstrap-server", broker.bootstrapServers()));
    all.addAll(List.of(arguments.split(" ", -1)));
    return all;
  }

  private void assertSame(String arguments) throws IOException {
    Command kafkas = kafka(arguments);
    assertThat(kafkas.output()).isNotEmpty();
    assertThat(timeless(barnabas(arguments))).isEqualTo(timeless(kafkas));
  }

  /** How long a transaction takes is told behind its start. The column keeps its width. */
  private static String timeless(Command command) {
    return Pattern.compile("(\\d{13}\\s+)(\\d+ *)")
        .matcher(command.output())
        .replaceAll(it -> "$1" + "?".repeat(it.group(2).length()));
  }

  @Test
  @Tag("long")
  void theOutputIsThatOfKafkasTool() throws IOException {
    assertSame("describe-producers --topic " + topic + " --partition 0");
    assertSame("find-hanging --topic " + topic);
    producer.commit();
    assertSame("describe --transactional-id " + id);
    assertThat(barnabas("list").output()).contains(id);
  }

  @Test
  void readersGoOnWhenATransactionIsAbortedInAPartition() throws IOException {
    Command aborted = barnabas("abort --topic " + topic + " --partition 0 --start-offset 0");
    assertThat(aborted.errors()).isEmpty();
    assertThat(aborted.exitCode()).isZero();
    Clients.newest(broker).producer().send(Outgoing.of(topic, 0, null, "later"));
    try (OfficialConsumer reader =
        Clients.newest(broker).consumer("isolation.level", "read_committed")) {
      reader.assign(topic, 0);
      reader.seekToBeginning(topic, 0);
      assertThat(Reading.atLeast(reader, 1)).extracting(Incoming::value).containsExactly("later");
    }
  }

  @Test
  void aProducerIsShutOut() throws IOException {
    Command terminated = barnabas("forceTerminateTransaction --transactional-id " + id);
    assertThat(terminated.errors()).isEmpty();
    assertThat(terminated.exitCode()).isZero();
    assertThatThrownBy(producer::commit).isInstanceOf(FailedOperationException.class);
  }
}
