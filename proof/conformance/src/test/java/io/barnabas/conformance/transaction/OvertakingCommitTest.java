package io.barnabas.conformance.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.conformance.broker.Broker;
import io.barnabas.conformance.broker.SharedBroker;
import io.barnabas.conformance.client.Clients;
import io.barnabas.conformance.client.Topics;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.clients.producer.internals.TransactionManager;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The sender of Kafka's producer checks for unsent batches, and then takes the next transactional
 * request. This test pauses the sender between the two steps, as a busy machine does.
 */
@ExtendWith(SharedBroker.class)
class OvertakingCommitTest {
  @Test
  void aCommitThatOvertakesItsRecordsStillCommitsThem(Broker broker) throws Exception {
    String topic = Topics.create(broker, "overtaken", 2, Map.of());
    Map<String, Object> settings =
        Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", topic);
    try (var producer =
        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      producer.initTransactions();
      var unsent = new UnsentBatches((TransactionManager) valueOf(producer, "transactionManager"));
      Object incomplete = valueOf(valueOf(producer, "accumulator"), "incomplete");
      fieldOf(incomplete, "incomplete").set(incomplete, unsent);

      for (String value : List.of("a", "b")) {
        producer.partitionsFor(topic);
        producer.beginTransaction();
        unsent.pauseSender((Sender) valueOf(producer, "sender"));
        var sent = producer.send(new ProducerRecord<>(topic, value));
        producer.commitTransaction();
        assertThat(sent).isDone();
      }
    }
    assertThat(CommittedRecords.values(Clients.newest(broker), topic, 2)).containsExactly("a", "b");
  }

  private static Field fieldOf(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  private static Object valueOf(Object owner, String name) throws ReflectiveOperationException {
    return fieldOf(owner, name).get(owner);
  }

  /** Replaces the producer's set, which the producer uses as its own lock. */
  private static final class UnsentBatches extends HashSet<Object> {
    private final TransactionManager transactions;
    private boolean pausesNext;

    UnsentBatches(TransactionManager transactions) {
      this.transactions = transactions;
    }

    synchronized void pauseSender(Sender sender) throws InterruptedException {
      pausesNext = true;
      while (pausesNext) {
        sender.wakeup();
        wait(10);
      }
    }

    @Override
    public synchronized boolean isEmpty() {
      boolean wasEmpty = super.isEmpty();
      boolean pauses = pausesNext;
      pausesNext = false;
      try {
        while (pauses && !isCommitting()) {
          wait(1);
        }
      } catch (InterruptedException | ReflectiveOperationException e) {
        throw new IllegalStateException(e);
      }
      return wasEmpty;
    }

    private boolean isCommitting() throws ReflectiveOperationException {
      return valueOf(transactions, "currentState").toString().equals("COMMITTING_TRANSACTION");
    }
  }
}
