package io.barnabas.broker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.config.ConfigType;
import io.barnabas.metadata.image.ConfigResource;
import io.barnabas.protocol.message.DescribeConfigsRequest;
import io.barnabas.protocol.message.DescribeConfigsRequest.DescribeConfigsResource;
import io.barnabas.protocol.message.DescribeConfigsResponse;
import io.barnabas.protocol.message.DescribeConfigsResponse.DescribeConfigsResourceResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Looks for passwords where they must not be. */
class SecretsTest {
  private static final String SECRET = "s3cr3t";

  private static Map<String, String> passwords() {
    Map<String, String> passwords = new HashMap<>();
    for (ConfigKey key : ConfigTable.BROKER.keys()) {
      if (key.type() == ConfigType.PASSWORD) {
        passwords.put(key.name(), SECRET);
        passwords.put("listener.name.outer." + key.name(), SECRET);
      }
    }
    assertThat(passwords).containsKeys("ssl.keystore.password", "sasl.jaas.config");
    return passwords;
  }

  @Test
  void noPasswordIsDescribed() {
    Map<String, String> settings = passwords();
    settings.put("remote.storage.url", "s3://bucket"); // its keys are refused without it
    settings.keySet().removeIf(it -> it.matches("remote\\.storage\\.(azure|gcs|proxy|ssl)\\..*"));
    TestBroker broker = new TestBroker(settings);
    DescribeConfigsResponse answer =
        broker
            .connect()
            .ask(
                4,
                new DescribeConfigsRequest()
                    .includeSynonyms(true)
                    .resources(
                        List.of(
                            new DescribeConfigsResource()
                                .resourceType(ConfigResource.Type.BROKER.id())
                                .resourceName(Integer.toString(TestBroker.ID))
                                .configurationKeys(null))));
    List<DescribeConfigsResourceResult> configs = answer.results().getFirst().configs();
    assertThat(configs)
        .filteredOn(config -> config.name().equals("ssl.keystore.password"))
        .singleElement()
        .matches(DescribeConfigsResourceResult::isSensitive);
    assertThat(configs)
        .flatExtracting(DescribeConfigsResourceResult::synonyms)
        .extracting(synonym -> Objects.toString(synonym.value()))
        .isNotEmpty()
        .doesNotContain(SECRET);
    assertThat(configs)
        .extracting(config -> Objects.toString(config.value()))
        .doesNotContain(SECRET);
  }
}
