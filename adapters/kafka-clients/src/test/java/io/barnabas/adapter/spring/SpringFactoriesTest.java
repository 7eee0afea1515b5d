package io.barnabas.adapter.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.adapter.kafka.AdaptedConsumer;
import io.barnabas.adapter.kafka.AdaptedProducer;
import io.barnabas.adapter.kafka.StubBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.core.ConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;

@Timeout(60)
class SpringFactoriesTest {
  private final List<String> calls = new ArrayList<>();

  @AutoClose private final StubBroker broker = new StubBroker();

  private final Map<String, Object> configs =
      Map.of(
          "bootstrap.servers",
          broker.address(),
          "client.id",
          "me",
          "metric.reporters",
          "",
          "key.deserializer",
          StringDeserializer.class,
          "value.deserializer",
          StringDeserializer.class,
          "key.serializer",
          StringSerializer.class);

  private final class Reader extends StringDeserializer {
    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
      calls.add((isKey ? "key of " : "value of ") + given.get("client.id"));
    }
  }

  private final class Writer extends StringSerializer {
    @Override
    public void configure(Map<String, ?> given, boolean isKey) {
      calls.add("serializer of " + given.get("client.id"));
    }
  }

  /** Tests also run against Spring's own factory to validate their expectations. */
  private DefaultKafkaConsumerFactory<String, String> consumers(boolean isAdapted) {
    return isAdapted
        ? new AdaptedConsumerFactory<>(configs)
        : new DefaultKafkaConsumerFactory<>(configs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void givenDeserializersAreConfiguredUnlessThatIsSwitchedOff(boolean isAdapted) {
    var factory = consumers(isAdapted);
    factory.setKeyDeserializer(new Reader());
    factory.setValueDeserializerSupplier(Reader::new);
    factory.createConsumer(null, "-1").close();
    factory.setConfigureDeserializers(false);
    factory.createConsumer(null, "-2").close();
    assertThat(calls).containsExactly("key of me-1", "value of me-1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void listenersHearOfAConsumerByBeanNameAndClientId(boolean isAdapted) {
    var factory = consumers(isAdapted);
    factory.setBeanName("bean");
    factory.addListener(
        new ConsumerFactory.Listener<>() {
          @Override
          public void consumerAdded(String id, Consumer<String, String> consumer) {
            calls.add("added " + id);
          }

          @Override
          public void consumerRemoved(String id, Consumer<String, String> consumer) {
            calls.add("removed " + id);
          }
        });
    try (var consumer = factory.createConsumer()) {
      assertThat(consumer instanceof AdaptedConsumer).isEqualTo(isAdapted);
      assertThat(calls).containsExactly("added bean.me");
    }
    assertThat(calls).containsExactly("added bean.me", "removed bean.me");
  }

  @Test
  void aProducerGetsItsSerializerConfiguredAndGoesThroughPostProcessors() {
    var factory = new AdaptedProducerFactory<String, String>(configs);
    factory.setValueSerializer(new Writer());
    factory.addPostProcessor(
        producer -> {
          calls.add("adapted " + (producer instanceof AdaptedProducer));
          return producer;
        });
    factory.createProducer().close();
    factory.destroy();
    assertThat(calls).containsExactly("serializer of me", "adapted true");
  }
}
