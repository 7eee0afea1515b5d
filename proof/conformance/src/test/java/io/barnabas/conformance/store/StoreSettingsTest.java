package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.conformance.broker.ClassPath;
import io.barnabas.metadata.config.InvalidConfigException;
import io.barnabas.objectstore.ObjectStores;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoreSettingsTest extends StoreFixture {
  @Test
  void withoutAUrlThereIsNoStoreAndNoSdk() {
    assertThat(ObjectStores.open(config(Map.of()))).isEmpty();
    assertThat(ObjectStores.open(config(Map.of("remote.storage.url", " ")))).isEmpty();
    assertThat(ClassPath.ofBroker()).doesNotContain("awssdk", "httpclient5");
  }

  @ParameterizedTest
  @CsvSource({
    "url, /data, must be s3://bucket/prefix or file:///path",
    "url, gs://bucket, must be s3://bucket/prefix or file:///path",
    "url, file://data/x, three slashes",
    "url, file:data, three slashes",
    "url, file:///a b, Illegal character in path",
    "url, file:///a%00, no valid path",
    "url, file:///data, endpoint needs remote.storage.url=s3:",
    "url, '', endpoint needs remote.storage.url=s3:",
    "url, s3:///prefix, needs a bucket",
    "url, s3://host:9000/bucket, a server belongs in",
    "url, s3://bucket/a/../b, needs a prefix",
    "url, s3://bucket?key=hunter2, must have no ?",
    "url, s3://me:hunter2/x@bucket, must not hold credentials",
    "s3.endpoint, minio:9000, must be https://",
    "s3.region, EU West, must be a name",
    "s3.access.key.id, '', must be set together"
  })
  void aBadValueIsRefusedWithTheCause(String name, String value, String cause) {
    Map<String, String> settings = S3Server.settingsAt("http://127.0.0.1", "");
    settings.put("remote.storage." + name, value);
    assertThatThrownBy(() -> config(settings))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("hunter2");
  }
}
