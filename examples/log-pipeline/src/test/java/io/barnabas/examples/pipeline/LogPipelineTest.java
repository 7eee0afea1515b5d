package io.barnabas.examples.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.adapter.spring.AdaptedConsumerFactory;
import io.barnabas.adapter.spring.AdaptedProducerFactory;
import io.barnabas.test.TestCluster;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.kafka.autoconfigure.KafkaConfigBuilder;
import org.springframework.boot.kafka.autoconfigure.KafkaProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.MediaType;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultAfterRollbackProcessor;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;
import org.springframework.kafka.transaction.KafkaTransactionManager;
import org.springframework.util.backoff.FixedBackOff;
import org.springframework.web.client.RestClient;

/** Runs the example, and more of Spring Kafka on its two factories. */
@Timeout(90)
@Tag("slow")
class LogPipelineTest {
  private static TestCluster kafka;
  private static ConfigurableApplicationContext spring;

  @BeforeAll
  static void start() {
    kafka = TestCluster.builder().start();
    spring =
        SpringApplication.run(
            LogPipeline.class,
            "--server.port=0",
            "--logging.level.root=warn",
            "--logging.exception-conversion-word=%ex{0}",
            "--spring.datasource.url=jdbc:h2:mem:lines",
            "--spring.kafka.bootstrap-servers=" + kafka.bootstrapServers());
  }

  @AfterAll
  static void stop() {
    spring.close();
    kafka.close();
  }

  @Test
  void lines_are_collected_stored_and_counted() throws Exception {
    RestClient web =
        RestClient.create(
            "http://localhost:" + spring.getEnvironment().getProperty("local.server.port"));
    web.post()
        .uri("/logs/gate")
        .contentType(MediaType.TEXT_PLAIN)
        .body("INFO K. arrives\nno level\nERROR closed")
        .retrieve()
        .toBodilessEntity();
    Supplier<Counts.Figures> figures =
        () -> web.get().uri("/counts").retrieve().body(Counts.Figures.class);
    while (figures.get().errors().isEmpty()) {
      Thread.sleep(50);
    }
    assertThat(figures.get().bySource())
        .containsExactly(
            new Counts.OfSource("gate", "ERROR", 1), new Counts.OfSource("gate", "INFO", 2));
    assertThat(figures.get().overTime().stream().mapToLong(Counts.InSecond::lines).sum())
        .isEqualTo(3);
    assertThat(web.get().uri("/index.html").retrieve().body(String.class)).contains("charts.js");
    assertThat(ManagementFactory.getPlatformMBeanServer().getDomains())
        .as("Kafka's own clients")
        .doesNotContain("kafka.producer", "kafka.consumer");
  }

  @Test
  void a_listener_in_transactions_is_retried_and_its_failure_becomes_a_dead_letter()
      throws Exception {
    var producers =
        new AdaptedProducerFactory<String, String>(
            KafkaConfigBuilder.of(spring.getBean(KafkaProperties.class)).producer().build());
    producers.setTransactionIdPrefix("copy-");
    var template = new KafkaTemplate<>(producers);
    List<String> attempts = new CopyOnWriteArrayList<>();
    var copier =
        container(
            "in",
            record -> {
              attempts.add(record.value());
              template.send("out", "copy of " + record.value()).join();
              if (record.value().equals("bad")) {
                throw new IllegalStateException("as planned");
              }
            });
    copier
        .getContainerProperties()
        .setKafkaAwareTransactionManager(new KafkaTransactionManager<>(producers));
    var deadLetters =
        new DeadLetterPublishingRecoverer(template, (_, _) -> new TopicPartition("out", 0));
    copier.setAfterRollbackProcessor(
        new DefaultAfterRollbackProcessor<>(deadLetters, new FixedBackOff(0, 1), template, true));
    BlockingQueue<String> out = new LinkedBlockingQueue<>();
    var reader = container("out", record -> out.add(record.value()));
    try {
      template.executeInTransaction(
          _ -> Stream.of("first", "bad", "last").map(text -> template.send("in", text)).toList());
      copier.start();
      reader.start();
      assertThat(List.of(out.take(), out.take(), out.take()))
          .containsExactly("copy of first", "bad", "copy of last");
      copier.stop();
      template.executeInTransaction(_ -> List.of(template.send("in", "later")));
      copier.start();
      assertThat(out.take()).isEqualTo("copy of later");
      assertThat(attempts).containsExactly("first", "bad", "bad", "last", "later");
    } finally {
      copier.stop();
      reader.stop();
      producers.destroy();
    }
  }

  private static KafkaMessageListenerContainer<String, String> container(
      String topic, MessageListener<String, String> listener) {
    ContainerProperties properties = new ContainerProperties(topic);
    properties.setGroupId("readers of " + topic);
    properties.setMessageListener(listener);
    return new KafkaMessageListenerContainer<>(
        new AdaptedConsumerFactory<>(
            KafkaConfigBuilder.of(spring.getBean(KafkaProperties.class)).consumer().build()),
        properties);
  }
}
