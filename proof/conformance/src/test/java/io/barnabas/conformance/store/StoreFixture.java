package io.barnabas.conformance.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.HostDefaults;
import io.barnabas.objectstore.ObjectStores;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;

/** Opens stores as a broker does, and closes them after each test. */
abstract class StoreFixture {
  private final List<ObjectStore> opened = new ArrayList<>();

  ObjectStore open(Map<String, String> settings) {
    opened.add(ObjectStores.open(config(settings)).orElseThrow());
    return opened.getLast();
  }

  static BrokerConfig config(Map<String, String> settings) {
    return BrokerConfig.parse(settings, HostDefaults.of(1, "unused"));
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
