package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.InvalidConfigException;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StoreSettingsTest extends StoreFixture {
  @Test
  void withoutAUrlThereIsNoStore() {
    assertThat(ObjectStores.open(config(Map.of()))).isEmpty();
    assertThat(ObjectStores.open(config(Map.of("remote.storage.url", " ")))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "url, /data, must be s3://bucket/prefix or file:///path",
    "url, ftp://bucket, must be s3://bucket/prefix or file:///path",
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
    "url, gs://bucket, s3.endpoint needs remote.storage.url=s3:",
    "azure.sas.token, hunter2, needs remote.storage.url=azure:",
    "gcs.credentials.json, hunter2, needs remote.storage.url=gs:",
    "proxy.url, proxy:3128, must be http://host:port",
    "proxy.url, http://me:hunter2@proxy:3128, must not hold credentials",
    "proxy.password, hunter2, needs remote.storage.proxy.url",
    "ssl.truststore.password, hunter2, needs remote.storage.ssl.truststore.location",
    "ssl.truststore.location, ca.pem, needs https://",
    "s3.region, EU West, must be a name",
    "s3.access.key.id, '', must be set together"
  })
  void aBadValueIsRefusedWithTheCause(String name, String value, String cause) {
    Map<String, String> settings = s3Settings("http://127.0.0.1", "");
    settings.put("remote.storage." + name, value);
    assertRefused(settings, cause);
  }

  @ParameterizedTest
  @CsvSource({
    "url=azure://c, account.name must be set",
    "url=azure://acme.blob.core.windows.net/c, the account belongs in",
    "url=abfss://c@acme.dfs.core.windows.net, begin with azure://",
    "url=azure://c azure.account.name=acme azure.account.key=AccountKey=hunter2, in Base64",
    "url=azure://c azure.account.name=acme azure.sas.token=https://a/c?sig=hunter2, after the ?",
    "url=azure://c azure.account.name=acme azure.sas.token=a azure.account.key=b, exclude each",
    "url=gs://b gcs.credentials.json=hunter2 gcs.credentials.path=a, exclude each",
    "url=gs://b ssl.truststore.location=a.pem ssl.truststore.password=hunter2, needs a JKS",
    "url=oss://b, must be set for oss://",
    "url=file:///a proxy.url=http://proxy:1, needs a bucket",
    "url=file:///a delete.versions=true, needs a bucket"
  })
  void aBadCombinationIsRefusedWithTheCause(String settings, String cause) {
    assertRefused(parse(settings), cause);
  }

  @ParameterizedTest
  @CsvSource({
    "url=azure://c azure.account.name=acme azure.sas.token=sig=hunter2, acme.blob.core.windows.net",
    "url=gs://b gcs.credentials.json=hunter2, storage.googleapis.com",
    "url=oss://b s3.region=cn-hangzhou, s3.oss-cn-hangzhou.aliyuncs.com",
    "url=oss://b s3.region=oss-cn-hangzhou, s3.oss-cn-hangzhou.aliyuncs.com"
  })
  void eachCloudHasItsEndpointAndPrintsNoSecret(String settings, String host) {
    assertThat(config(parse(settings)).objectStore().toString())
        .contains("https://" + host)
        .doesNotContain("hunter2");
  }

  /** Uses values in the forms that the cloud consoles and manuals print. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "url=s3://my.dotted-bucket/kafka/prod/ s3.endpoint=https://minio.example.com:9000/ s3.region=auto",
        "url=S3://b proxy.url=http://proxy.example.com:3128/ proxy.username=CORP\\me proxy.password=p@ss",
        "url=s3://b proxy.url=http://[fd12::1]:3128 ssl.truststore.location=ca.crt",
        "url=oss://b s3.endpoint=https://s3.oss-cn-hangzhou-internal.aliyuncs.com",
        "url=gs://my_bucket.example.com/a=b",
        "url=azure://c azure.account.name=acme azure.account.key=ab+/cd==",
        "url=azure://c azure.account.name=acme azure.sas.token=?sp=racwdl&st=2026-05-04T09:30:00Z&sip=10.0.0.1-10.0.0.9&spr=https,http&sig=a%2Bb/c%3D"
      })
  void ordinaryValuesAreTaken(String settings) {
    assertThat(config(parse(settings)).objectStore()).isPresent();
  }

  private static Map<String, String> parse(String settings) {
    return Stream.of(settings.split(" "))
        .map(it -> it.split("=", 2))
        .collect(Collectors.toMap(it -> "remote.storage." + it[0], it -> it[1]));
  }

  private static void assertRefused(Map<String, String> settings, String cause) {
    assertThatThrownBy(() -> config(settings))
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining(cause)
        .hasMessageNotContaining("hunter2");
  }
}
