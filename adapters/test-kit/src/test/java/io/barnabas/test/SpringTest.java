package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.PropertySource;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.env.Environment;
import org.springframework.core.env.SystemEnvironmentPropertySource;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.context.EmbeddedKafka;
import org.springframework.test.annotation.DirtiesContext.HierarchyMode;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.ContextHierarchy;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.NestedTestConfiguration;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestContextManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.test.context.aot.DisabledInAotMode;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** No bean in this test is a client, so a wrong address is never connected to. */
@Timeout(120)
@SpringTest.OfTheShop
@Tag("slow")
class SpringTest {
  @Retention(RetentionPolicy.RUNTIME)
  @SpringJUnitConfig(classes = Shop.class, initializers = Variables.class)
  @TestPropertySource(
      properties = {
        "shop.topic=orders",
        "shop.inlined=127.0.0.1:9092",
        "shop.alias=${spring.embedded.kafka.brokers}",
        "unreachable.bootstrap-servers=nowhere.invalid:1"
      })
  @EmbeddedBarnabas(
      topics = "${shop.topic}",
      brokerProperties = "message.max.bytes: ${shop.limit:2000}",
      brokerPropertiesLocation = "classpath:/broker.properties",
      bootstrapServersProperty = "shop.kafka",
      schemaRegistryProperty = "shop.schemas",
      httpProxy = true)
  @interface OfTheShop {}

  @Configuration
  @PropertySource("classpath:application-of-a-developer.properties")
  static class Shop {
    final String brokersWhenMade = System.getProperty("spring.embedded.kafka.brokers");
  }

  static class Variables implements ApplicationContextInitializer<ConfigurableApplicationContext> {
    @Override
    public void initialize(ConfigurableApplicationContext context) {
      Map<String, Object> variables =
          Map.of("SPRING_KAFKA_ADMIN_BOOTSTRAPSERVERS", "real.invalid:1");
      context
          .getEnvironment()
          .getPropertySources()
          .addLast(new SystemEnvironmentPropertySource("shell-systemEnvironment", variables));
    }
  }

  private final TestCluster cluster;
  @Autowired private Environment environment;

  @Autowired
  SpringTest(TestCluster cluster) {
    this.cluster = cluster;
  }

  private Map<String, String> bound(String name) {
    return Binder.get(environment).bind(name, Bindable.mapOf(String.class, String.class)).get();
  }

  @Test
  void every_property_of_a_broker_points_to_the_cluster() {
    assertThat(
            List.of(
                "spring.kafka.bootstrap-servers",
                "spring.embedded.kafka.brokers",
                "spring.kafka.producer.bootstrap-servers",
                "spring.kafka.consumer.bootstrap-servers",
                "spring.kafka.admin.bootstrap-servers",
                "spring.cloud.stream.kafka.binder.brokers",
                "shop.broker-address",
                "shop.composed",
                "kafka.bootstrap-address",
                "camel.component.kafka.brokers",
                "shop.inlined",
                "shop.alias",
                "shop.kafka"))
        .allSatisfy(
            name ->
                assertThat(Binder.get(environment).bind(name, Bindable.listOf(String.class)).get())
                    .as(name)
                    .containsOnly(cluster.bootstrapServers()));
    assertThat(bound("spring.kafka.streams.properties"))
        .containsEntry("bootstrap.servers", cluster.bootstrapServers());
    assertThat(System.getProperty("spring.embedded.kafka.brokers"))
        .isEqualTo(cluster.bootstrapServers());
  }

  @Test
  void every_property_of_a_registry_points_to_the_cluster() throws Exception {
    String url = cluster.schemaRegistryUrl();
    assertThat(bound("spring.kafka.properties")).containsEntry("schema.registry.url", url);
    assertThat(bound("spring.kafka.producer.properties")).containsEntry("schema.registry.url", url);
    assertThat(bound("shop"))
        .containsEntry("registry", url)
        .containsEntry("schemas", url)
        .containsEntry("schema-registry", url);
    assertThat(Clients.get(url + "/subjects")).isEqualTo("[]");
    assertThat(environment.getProperty("barnabas.http-proxy.url"))
        .isEqualTo(cluster.httpProxyUrl());
  }

  @Test
  void what_is_meant_otherwise_stays() {
    assertThat(environment.getProperty("unreachable.bootstrap-servers"))
        .isEqualTo("nowhere.invalid:1");
    assertThat(environment.getProperty("sizing.kafka.brokers")).isEqualTo("3");
    assertThat(environment.getProperty("shop.payments")).isEqualTo("http://localhost:8081");
    assertThat(bound("spring.kafka.consumer.properties"))
        .containsEntry("schema.registry.url", "mock://shop");
  }

  @Test
  void settings_come_from_the_file_and_the_annotation() throws Exception {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()))) {
      var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
      Config config = admin.describeConfigs(List.of(broker)).all().get().get(broker);
      assertThat(List.of("log.retention.ms", "message.max.bytes", "num.partitions"))
          .map(name -> config.get(name).value())
          .containsExactly("7000000", "2000", "2");
    }
  }

  @Test
  void springs_broker_is_a_bean_and_a_parameter(
      @Autowired EmbeddedKafkaBroker bean, EmbeddedKafkaBroker parameter) throws Exception {
    bean.addTopics("invoices");
    assertThat(parameter.getTopics()).containsExactly("orders", "invoices");
    assertThat(bean.addTopicsWithResults("orders").get("orders")).hasMessageContaining("exists");
    Clients.send(bean.getBrokersAsString(), "invoices", "old");
    Map<String, Object> settings =
        Map.of("bootstrap.servers", bean.getBrokersAsString(), "group.id", "test");
    try (var consumer =
        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
      assertThatThrownBy(() -> bean.consumeFromAnEmbeddedTopic(consumer, "other"))
          .hasMessageContaining("not among");
      bean.consumeFromAnEmbeddedTopic(consumer, true, "invoices");
      Clients.send(bean.getBrokersAsString(), "invoices", "new");
      assertThat(consumer.poll(Duration.ofSeconds(60)))
          .extracting(ConsumerRecord::value)
          .containsExactly("new");
    }
    assertThatThrownBy(() -> bean.kafkaPorts(1)).hasMessageContaining("already running");
  }

  @Nested
  class Inner {
    @Test
    void shares_the_cluster(TestCluster own) {
      assertThat(own).isSameAs(cluster);
    }
  }

  private static TestContext of(Class<?> test) {
    return new TestContextManager(test).getTestContext();
  }

  @OfTheShop
  static class Base {}

  static class Heir extends Base {}

  @Test
  void a_cached_context_keeps_its_cluster() {
    assertThat(of(Heir.class).getApplicationContext().getBean(TestCluster.class)).isSameAs(cluster);
  }

  @Configuration
  static class Closing {
    static String lastWords = "";

    @Bean
    DisposableBean client(Environment environment) {
      return () ->
          lastWords =
              Clients.get(environment.getProperty("barnabas.schema-registry.url") + "/subjects");
    }
  }

  @WithBarnabas
  @ContextHierarchy({
    @ContextConfiguration(classes = Closing.class),
    @ContextConfiguration(classes = Shop.class)
  })
  static class Layered {
    @DynamicPropertySource
    static void properties(DynamicPropertyRegistry registry) {
      registry.add("spring.kafka.bootstrap-servers", () -> "own.invalid:1");
    }
  }

  @Test
  void a_dirty_context_closes_its_cluster_last_and_a_hierarchy_has_one() {
    TestContext test = of(Layered.class);
    ApplicationContext context = test.getApplicationContext();
    TestCluster own = context.getBean(TestCluster.class);
    assertThat(own).isNotSameAs(cluster).isSameAs(context.getParent().getBean(TestCluster.class));
    assertThat(context.getEnvironment().getProperty("spring.kafka.bootstrap-servers"))
        .isEqualTo("own.invalid:1");
    assertThat(context.getEnvironment().getProperty("shop.broker-address"))
        .isEqualTo(own.bootstrapServers());
    test.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
    assertThat(Closing.lastWords).isEqualTo("[]");
    assertThat(own.folder()).doesNotExist();
  }

  @WithBarnabas
  static class Outer {
    @NestedTestConfiguration(NestedTestConfiguration.EnclosingConfiguration.OVERRIDE)
    @SuppressWarnings("ClassCanBeStatic") // JUnit's nested classes can't be static
    class Overriding {}
  }

  static class OnAMethod {
    @WithBarnabas(nodes = 3)
    void test() {}
  }

  @EmbeddedKafka
  static class Halfway extends Base {}

  @WithBarnabas
  static class Twice extends Base {}

  @Test
  void no_context_of_an_annotated_test_is_left_out() {
    SpringWiring wiring = new SpringWiring();
    assertThat(wiring.createContextCustomizer(Outer.Overriding.class, List.of()))
        .isNotNull()
        .isEqualTo(wiring.createContextCustomizer(OnAMethod.class, List.of()))
        .isNotEqualTo(wiring.createContextCustomizer(Base.class, List.of()));
    assertThat(wiring.createContextCustomizer(Shop.class, List.of())).isNull();
    assertThatThrownBy(() -> wiring.createContextCustomizer(Halfway.class, List.of()))
        .hasMessageContaining("remove one");
    assertThatThrownBy(() -> wiring.createContextCustomizer(Twice.class, List.of()))
        .hasMessageContaining("remove one");
  }

  @Test
  void a_bean_reads_the_system_property_while_it_is_made(@Autowired Shop shop) {
    assertThat(shop.brokersWhenMade).isEqualTo(cluster.bootstrapServers());
  }

  @Test
  void ahead_of_time_processing_skips_the_test_as_with_springs_annotation() {
    assertThat(MergedAnnotations.from(SpringTest.class).isPresent(DisabledInAotMode.class))
        .isTrue();
  }

  @Test
  void a_class_whose_tests_are_all_skipped_leaves_no_system_properties() {
    TestContext skipped = of(Layered.class);
    TestCluster its = skipped.getApplicationContext().getBean(TestCluster.class);
    assertThat(System.getProperty("spring.embedded.kafka.brokers"))
        .isEqualTo(its.bootstrapServers());

    new EmbeddedKafkaCompatibility().afterAll(null);

    assertThat(System.getProperty("spring.embedded.kafka.brokers"))
        .isEqualTo(cluster.bootstrapServers());
    skipped.markApplicationContextDirty(HierarchyMode.EXHAUSTIVE);
  }
}
