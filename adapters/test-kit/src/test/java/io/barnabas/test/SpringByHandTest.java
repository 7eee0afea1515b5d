package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** Tests the manual Spring wiring that 0.3.0 required. */
@Timeout(120)
@SpringJUnitConfig
@WithBarnabas
@DirtiesContext(classMode = DirtiesContext.ClassMode.AFTER_EACH_TEST_METHOD)
@Tag("slow")
class SpringByHandTest {
  private static TestCluster kept;

  @Configuration
  static class Shop {
    @Bean
    String address(@Value("${shop.kafka}") String address) {
      return address;
    }
  }

  @BeforeAll
  static void keep(TestCluster cluster) {
    kept = cluster;
  }

  @DynamicPropertySource
  static void wire(DynamicPropertyRegistry properties) {
    properties.add("shop.kafka", kept::bootstrapServers);
  }

  @RepeatedTest(2)
  void a_cluster_from_before_all_precedes_and_outlasts_the_contexts(
      TestCluster cluster,
      @Autowired String address,
      @Value("${spring.kafka.bootstrap-servers}") String springs) {
    assertThat(cluster).isSameAs(kept);
    assertThat(cluster.folder()).exists();
    assertThat(cluster.bootstrapServers()).isEqualTo(address).isEqualTo(springs);
  }
}
