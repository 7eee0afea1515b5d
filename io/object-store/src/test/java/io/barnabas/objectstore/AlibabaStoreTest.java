package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStoreException.Reason;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AlibabaStoreTest extends FakeCloudStoreContract {
  AlibabaStoreTest() {
    super(new FakeCloudStore(false));
  }

  @Override
  Map<String, String> settings(String endpoint, String prefix) {
    var settings = s3Settings(endpoint, prefix);
    settings.put("remote.storage.url", "oss://barnabas/" + prefix);
    return settings;
  }

  @Override
  Map<String, String> wrongCredentials() {
    return Map.of("remote.storage.s3.access.key.id", "wrong");
  }

  @Test
  void writesAndDeletionsNeedOnlyTheOperationsThatOssLists() {
    assertThat(await(store.putIfAbsent("a", bytes("x")))).isTrue();
    assertThat(await(store.putIfAbsent("a", bytes("y")))).isFalse();
    assertThat(keys("", "", 9)).containsExactly("a");
    await(store.delete("a"));
    assertThat(keys("", "", 9)).isEmpty();
    assertThat(bucket.versioningRequests).hasValue(0);
  }

  @Test
  void aBucketThatIsVersionedFromTheStartGetsNoConditionalWrite() {
    bucket.isVersioned = true;
    assertFails(store.putIfAbsent("a", bytes("x")), Reason.MISCONFIGURED, "has had versioning");
    assertThat(keys("", "", 9)).isEmpty();
  }

  @Test
  void versioningIsRefusedBeforeAnythingIsOverwritten() {
    await(store.putIfAbsent("a", bytes("x")));
    bucket.isVersioned = true;
    assertFails(store.putIfAbsent("a", bytes("y")), Reason.MISCONFIGURED, "has had versioning");
    assertThat(await(store.get("a", 1))).isEqualTo(bytes("x"));
  }
}
