package com.example.shop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.client.Barnabas;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Handling;
import io.barnabas.test.TestCluster;
import io.barnabas.test.WithBarnabas;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.kafka.support.serializer.JsonSerializer;

/** The library's own API, with Spring Boot's versions of Jackson and the codecs. */
@WithBarnabas
@Timeout(120)
class LibraryTest {
  record Order(Optional<String> note, Instant placed, LocalDate due) {}

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "snappy", "lz4", "zstd"})
  @SuppressWarnings("removal")
  void it_reads_what_springs_serializer_writes(String codec, TestCluster kafka) {
    Order order = new Order(Optional.of("gift"), Instant.now(), LocalDate.of(2027, 1, 2));
    List<Order> read = new CopyOnWriteArrayList<>();
    try (var barnabas =
            Barnabas.connect(
                new ClientProperties(
                    Map.of(
                        "bootstrap.servers",
                        kafka.bootstrapServers(),
                        "compression.type",
                        codec)));
        var spring = new JsonSerializer<Order>()) {
      barnabas.send(codec, "ada", spring.serialize(codec, order));
      barnabas.consume(
          codec,
          codec,
          Order.class,
          one -> {
            read.add(one);
            barnabas.close();
          },
          Handling.inKeyOrder());
    }
    assertThat(read).containsExactly(order);
  }

  @Test
  @WithBarnabas(nodes = 3, topics = "orders")
  void it_follows_a_new_leader(TestCluster kafka) {
    try (var barnabas = Barnabas.connect(kafka.bootstrapServers())) {
      barnabas.send("orders", "ada", "tea");
      int leader = kafka.leaderOf("orders", 0);
      kafka.stopNode(leader);
      assertThat(barnabas.send("orders", "ada", "milk").offset()).isEqualTo(1);
      kafka.startNode(leader);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"org.tinylog.Logger", "io.barnabas.network.NettyTransport"})
  void nothing_of_the_broker_is_on_the_class_path(String name) {
    assertThatThrownBy(() -> Class.forName(name)).isInstanceOf(ClassNotFoundException.class);
  }
}
