package io.barnabas.console.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ConnectorConfigTest {
  private final ConnectorConfig config =
      ConnectorConfig.of(
          JsonNodeFactory.instance
              .objectNode()
              .put("topics", "orders")
              .put("url", "jdbc:postgresql://db/shop?password=s3cret")
              .put("aws.secret.access.key", "k3y")
              .putNull("prefix"));

  @Test
  void aValueWithASecretIsHiddenWhole() {
    assertThat(config.shown())
        .containsOnly(
            entry("topics", "orders"),
            entry("url", "[hidden]"),
            entry("aws.secret.access.key", "[hidden]"),
            entry("prefix", ""));
  }

  @Test
  void whatAChangeDoesNotNameStays() {
    assertThat(
            config
                .with(new ConnectorConfig.Changes(Collections.singletonMap("topics", null)))
                .values())
        .containsOnlyKeys("url", "aws.secret.access.key", "prefix")
        .contains(entry("aws.secret.access.key", "k3y"), entry("prefix", null));
  }

  @Test
  void thePlaceholderNeverBecomesAValue() {
    assertThatThrownBy(
            () -> config.with(new ConnectorConfig.Changes(Map.of("url", "[hidden]&ssl=true"))))
        .hasMessageContaining("url needs its whole value");
  }
}
