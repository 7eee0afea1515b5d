package io.barnabas.conformance.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class S3ProxyStoreTest extends ObjectStoreContract {
  private S3Server server;
  private int prefix;

  S3Server.Kind kind() {
    return S3Server.Kind.S3PROXY;
  }

  @BeforeAll
  void startServer(@TempDir Path folder) throws IOException {
    server = S3Server.start(kind(), folder);
  }

  @AfterEach
  void nextPrefix() {
    prefix++;
  }

  @AfterAll
  void stopServer() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  ObjectStore connect() {
    return open(server.settings("tests/" + prefix));
  }

  @ParameterizedTest
  @CsvSource({
    "remote.storage.url, s3://absent, MISCONFIGURED, no such bucket",
    "remote.storage.s3.access.key.id, wrong, DENIED, check the credentials",
    "remote.storage.s3.secret.access.key, wrong, DENIED, check the credentials"
  })
  void aWrongSettingIsNamed(String name, String value, Reason reason, String message) {
    Map<String, String> settings = server.settings("");
    settings.put(name, value);
    ObjectStore wrong = open(settings);
    assertFails(wrong.get("a", 1), reason, message);
    assertFails(wrong.list("", "", 1), reason, message);
    assertFails(wrong.putIfAbsent("a", bytes("x")), reason, message);
  }

  @Test
  @Tag("long")
  void aClientOutlastsARestartOfTheServer() throws IOException {
    await(store.put("a", bytes("x")));
    server.stop();
    assertFails(store.get("a", 1), Reason.UNAVAILABLE, "Connection refused");
    server.restart();
    assertThat(await(store.get("a", 1))).isEqualTo(bytes("x"));
  }
}
