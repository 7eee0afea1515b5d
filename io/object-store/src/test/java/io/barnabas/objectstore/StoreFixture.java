package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;

/** Opens stores as a broker does, and closes them after each test. */
abstract class StoreFixture {
  static final String AZURE_KEY = "dGVzdC1rZXk=";

  private final List<ObjectStore> opened = new ArrayList<>();

  ObjectStore open(Map<String, String> settings) {
    opened.add(ObjectStores.open(config(settings)).orElseThrow());
    return opened.getLast();
  }

  static BrokerConfig config(Map<String, String> settings) {
    return BrokerConfig.parse(settings, HostDefaults.of(1, "unused"));
  }

  /** Includes keys and a region, so that the SDK does not look them up elsewhere. */
  static Map<String, String> s3Settings(String endpoint, String prefix) {
    return new TreeMap<>(
        Map.of(
            "remote.storage.url",
            "s3://barnabas/" + prefix,
            "remote.storage.s3.endpoint",
            endpoint,
            "remote.storage.s3.region",
            "us-east-1",
            "remote.storage.s3.access.key.id",
            "test-key",
            "remote.storage.s3.secret.access.key",
            "test-secret"));
  }

  static Map<String, String> azureSettings(String endpoint, String prefix) {
    return new TreeMap<>(
        Map.of(
            "remote.storage.url",
            "azure://barnabas/" + prefix,
            "remote.storage.azure.endpoint.url",
            endpoint + "/account",
            "remote.storage.azure.account.name",
            "account",
            "remote.storage.azure.account.key",
            AZURE_KEY));
  }

  @AfterEach
  void closeStores() {
    opened.forEach(ObjectStore::close);
    opened.clear();
  }

  <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }

  void assertFails(CompletionStage<?> stage, Reason reason, String message) {
    assertThatThrownBy(() -> await(stage))
        .cause()
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            ObjectStoreException.class,
            it -> assertThat(it.reason()).as(it.getMessage()).isEqualTo(reason));
  }

  static ByteBuffer bytes(String text) {
    return UTF_8.encode(text);
  }
}
