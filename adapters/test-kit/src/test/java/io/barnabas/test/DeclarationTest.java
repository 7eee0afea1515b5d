package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

class DeclarationTest {
  @EmbeddedBarnabas(brokerProperties = "listeners=PLAINTEXT://localhost:1")
  interface FixedPort {}

  @WithBarnabas(settings = "num.partitions")
  interface NoValue {}

  @EmbeddedBarnabas(brokerPropertiesLocation = "nowhere.properties")
  interface NoFile {}

  @WithBarnabas(settings = "schema.registry.port=1")
  interface RegistryPort {}

  @Test
  void mistakes_are_named_before_anything_starts() {
    Map.of(
            FixedPort.class, "listeners is chosen by the test kit: remove",
            NoValue.class, "as name=value",
            NoFile.class, "nowhere.properties can't be read",
            RegistryPort.class, "use schemaRegistry()")
        .forEach(
            (type, message) -> {
              var wanted = type.getAnnotations()[0];
              assertThatThrownBy(
                      () -> DeclaredCluster.start(wanted, TestCluster.builder(), it -> it))
                  .hasMessageContaining(message);
            });
  }

  @Test
  void system_properties_return_in_whatever_order_tests_end() {
    String name = getClass().getName();
    System.setProperty(name, "original");
    SystemProperties first = new SystemProperties(Map.of(name, "first", name + 1, "only"));
    SystemProperties second = new SystemProperties(Map.of(name, "second"));
    first.close();
    assertThat(System.getProperty(name)).isEqualTo("second");
    assertThat(System.getProperty(name + 1)).isNull();
    second.close();
    assertThat(System.clearProperty(name)).isEqualTo("original");
  }
}
