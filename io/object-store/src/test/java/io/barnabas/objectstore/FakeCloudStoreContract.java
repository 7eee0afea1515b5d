package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract tests for stores that have no installable server, run against a fake. */
abstract class FakeCloudStoreContract extends CloudStoreContract {
  final FakeCloudStore bucket;
  @AutoClose private final WebServer server;

  FakeCloudStoreContract(FakeCloudStore bucket) {
    this.bucket = bucket;
    server = new WebServer(bucket);
  }

  @Override
  int port() {
    return server.port();
  }

  @BeforeEach
  void reset() {
    bucket.isReadOnly = false;
    bucket.isVersioned = false;
    bucket.generations.clear();
  }

  @Test
  void readingNeedsNoPermissionToWrite() {
    await(store.put("a", bytes("x")));
    bucket.isReadOnly = true;
    ObjectStore reader = connect();
    assertThat(await(reader.get("a", 1))).isEqualTo(bytes("x"));
    assertThat(await(reader.list("", "", 9))).hasSize(1);
    assertFails(reader.delete("a"), Reason.DENIED, "check the credentials");
  }
}
