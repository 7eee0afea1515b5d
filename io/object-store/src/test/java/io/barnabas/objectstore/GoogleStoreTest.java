package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class GoogleStoreTest extends FakeCloudStoreContract {
  private final String privateKey;

  GoogleStoreTest() throws IOException, GeneralSecurityException {
    super(new FakeCloudStore(true));
    privateKey = PrivateCa.load().keyPem();
  }

  @Override
  Map<String, String> settings(String endpoint, String prefix) {
    return new TreeMap<>(
        Map.of(
            "remote.storage.url",
            "gs://barnabas/" + prefix,
            "remote.storage.gcs.endpoint.url",
            endpoint,
            "remote.storage.gcs.credentials.json",
            account("granted")));
  }

  @Override
  Map<String, String> wrongCredentials() {
    return Map.of("remote.storage.gcs.credentials.json", account("wrong"));
  }

  private String account(String token) {
    return """
        {"type": "service_account", "client_id": "1", "client_email": "broker@example.test",
         "private_key_id": "1", "private_key": "%s", "token_uri": "%s/token/%s"}
        """
        .formatted(privateKey.replace("\n", "\\n"), endpoint(), token);
  }

  @Test
  void aKeyFileIsReadAndNeverQuoted(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("key.json");
    var settings = settings();
    settings.remove("remote.storage.gcs.credentials.json");
    settings.put("remote.storage.gcs.credentials.path", file.toString());
    ObjectStore keyed = open(settings);
    assertFails(keyed.get("a", 1), Reason.DENIED, "key.json");
    Files.writeString(file, "{\"type\": \"hunter2\"}");
    assertThatThrownBy(() -> await(keyed.get("a", 1)))
        .hasMessageContaining("credentials.path")
        .hasMessageNotContaining("hunter2");
    Files.writeString(file, "\uFEFF" + account("granted"));
    await(keyed.put("a", bytes("x")));
  }

  @ParameterizedTest
  @CsvSource({"true, 1", "false, 4"})
  void aDeletionErasesEveryGenerationUnlessTheyAreKept(String erases, int left) {
    List.of("a", "a", "a", "a0").forEach(it -> await(store.put(it, bytes("x"))));
    var settings = settings();
    settings.put("remote.storage.delete.versions", erases);
    await(open(settings).delete("a"));
    assertThat(keys("", "", 9)).containsExactly("a0");
    assertThat(bucket.generations).hasSize(left);
  }
}
