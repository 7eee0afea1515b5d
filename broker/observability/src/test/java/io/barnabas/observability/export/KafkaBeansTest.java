package io.barnabas.observability.export;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.management.JMException;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

class KafkaBeansTest {
  private static final MBeanServer SERVER = ManagementFactory.getPlatformMBeanServer();

  /** The list was read from Apache Kafka 4.3.1 with a topic named orders. */
  @Test
  void eachMBeanIsOneOfKafkasWithTheSameAttributes() throws IOException, JMException {
    try (KafkaBeans _ = KafkaBeans.start(SampleFigures.brokerOf("orders"))) {
      List<String> told =
          SERVER.queryNames(new ObjectName("kafka.*:*"), null).stream()
              .map(KafkaBeansTest::lineOf)
              .toList();

      // These have an attribute for each metric, and Kafka has further ones.
      Predicate<String> isShared = line -> line.contains("group-coordinator-metrics");
      assertThat(told.stream().filter(isShared.negate()))
          .hasSizeGreaterThan(35)
          .isSubsetOf(kafkas());
      assertThat(attributes(told.stream().filter(isShared)))
          .isNotEmpty()
          .isSubsetOf(attributes(kafkas().stream()));
    }
  }

  private static List<String> attributes(Stream<String> lines) {
    return lines
        .map(line -> List.of(line.split(" ", -1)))
        .flatMap(words -> words.stream().skip(1).map(name -> words.getFirst() + " " + name))
        .toList();
  }

  private static List<String> kafkas() throws IOException {
    try (InputStream list = KafkaBeansTest.class.getResourceAsStream("kafka-4.3-mbeans.txt")) {
      return new String(Objects.requireNonNull(list).readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .toList();
    }
  }

  private static String lineOf(ObjectName name) {
    try {
      List<String> attributes =
          Arrays.stream(SERVER.getMBeanInfo(name).getAttributes())
              .map(MBeanAttributeInfo::getName)
              .sorted()
              .toList();
      return name + " " + String.join(" ", attributes);
    } catch (JMException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void aMeterHasItsCountAndAHistogramItsPercentiles() throws JMException {
    try (KafkaBeans _ = KafkaBeans.start(SampleFigures.brokerOf("orders"))) {
      assertThat(read("kafka.server:type=BrokerTopicMetrics,name=MessagesInPerSec", "Count"))
          .isEqualTo(5L);
      assertThat(
              (double)
                  read("kafka.network:type=RequestMetrics,name=TotalTimeMs,request=Produce", "Max"))
          .isBetween(8.9, 9.1);
    }
  }

  private static Object read(String name, String attribute) throws JMException {
    return SERVER.getAttribute(new ObjectName(name), attribute);
  }
}
