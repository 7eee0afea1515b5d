package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs against a real MinIO from conda-forge. */
@Tag("slow")
class MinioStoreTest extends CloudStoreContract {
  private final int port = Loopback.freeAddress().getPort();
  private AutoCloseable server = () -> {};
  @AutoClose private S3Client admin;
  private Path home;

  @BeforeAll
  void createBucket(@TempDir Path home) throws IOException {
    this.home = home;
    start();
    admin =
        S3Client.builder()
            .endpointOverride(URI.create(endpoint()))
            .region(Region.US_EAST_1)
            .credentialsProvider(() -> AwsBasicCredentials.create("test-key", "test-secret"))
            .build();
    admin.createBucket(it -> it.bucket("barnabas"));
  }

  private void start() throws IOException {
    Path program = Path.of("target/minio/bin/minio").toAbsolutePath();
    if (!Files.exists(program)) {
      Loopback.run("micromamba create -y -q -p ./target/minio -c conda-forge minio-server=2025.01");
    }
    server =
        Loopback.serve(
            endpoint() + "/minio/health/cluster",
            home,
            Map.of(
                "MINIO_ROOT_USER",
                "test-key",
                "MINIO_ROOT_PASSWORD",
                "test-secret",
                "MINIO_UPDATE",
                "off",
                "MINIO_BROWSER",
                "off"),
            List.of(
                program.toString(), "server", "--quiet", "--address", "127.0.0.1:" + port, "data"));
  }

  @AfterAll
  void stop() throws Exception {
    server.close();
  }

  @Override
  int port() {
    return port;
  }

  @Override
  Map<String, String> settings(String endpoint, String prefix) {
    return s3Settings(endpoint, prefix);
  }

  @Override
  Map<String, String> wrongCredentials() {
    return Map.of("remote.storage.s3.secret.access.key", "wrong");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Enabled", "Suspended"})
  void aDeletionErasesEveryVersionOfItsKeyAndNoOther(String status) {
    String bucket = status.toLowerCase(Locale.ROOT);
    var settings = newBucket(bucket, false);
    ObjectStore writer = open(settings);
    await(writer.put("a", bytes("before versioning")));
    setVersioning(bucket, "Enabled");
    List.of("a", "a", "a0", "b", "b").forEach(it -> await(writer.put(it, bytes("x"))));
    setVersioning(bucket, status);
    assertThat(await(writer.putIfAbsent("a", bytes("y")))).isFalse();
    await(writer.delete("a"));
    await(writer.delete("never"));
    await(open(settings).delete("b")); // this client has seen no version yet
    assertThat(versionsIn(bucket)).containsExactly("a0");
    assertThat(await(writer.putIfAbsent("a", bytes("y")))).isTrue();
  }

  @Test
  void aLockedVersionFailsItsDeletionUnlessVersionsAreKept() {
    var settings = newBucket("locked", true);
    settings.put("remote.storage.delete.versions", "true");
    ObjectStore erasing = open(settings);
    await(erasing.put("a", bytes("x")));
    admin.putObjectLegalHold(
        it -> it.bucket("locked").key("a").legalHold(hold -> hold.status("ON")));
    assertFails(erasing.delete("a"), Reason.DENIED, "object lock");
    assertThat(await(erasing.list("", "", 9))).hasSize(1);

    settings.put("remote.storage.delete.versions", "false");
    ObjectStore keeping = open(settings);
    await(keeping.delete("a"));
    assertFails(keeping.get("a", 1), Reason.MISSING, "no such object");
    assertThat(await(keeping.putIfAbsent("a", bytes("y")))).isTrue();
    assertThat(await(keeping.putIfAbsent("a", bytes("z")))).isFalse();
    assertThat(versionsIn("locked")).hasSize(3);
  }

  @Test
  void byDefaultALockedVersionStaysAndIsReported() {
    ObjectStore locked = open(newBucket("held", true));
    await(locked.put("a", bytes("x")));
    await(locked.put("b", bytes("x")));
    admin.putObjectLegalHold(it -> it.bucket("held").key("a").legalHold(hold -> hold.status("ON")));

    await(locked.delete("a"));

    assertFails(locked.get("a", 1), Reason.MISSING, "no such object");
    assertThat(locked.trouble().orElseThrow()).contains("object lock");
    await(locked.delete("b"));
    assertThat(versionsIn("held")).containsOnly("a");
    assertThat(locked.trouble()).isEmpty();
  }

  @Test
  void plainHttpGoesThroughAProxy() throws IOException {
    try (Relay proxy = Relay.proxy(port, "me:secret")) {
      var settings = settings();
      settings.put("remote.storage.proxy.url", "http://127.0.0.1:" + proxy.port());
      settings.put("remote.storage.proxy.username", "me");
      settings.put("remote.storage.proxy.password", "secret");
      await(open(settings).put("a", ByteBuffer.allocate(100_000)));
      assertThat(proxy.sentBytes).hasValue(100_000);
    }
  }

  @Test
  @Tag("long")
  void aClientOutlastsARestartOfTheServer() throws Exception {
    await(store.put("a", bytes("x")));
    stop();
    assertFails(store.get("a", 1), Reason.UNAVAILABLE, "Connection refused");
    start();
    assertThat(await(store.get("a", 1))).isEqualTo(bytes("x"));
  }

  private Map<String, String> newBucket(String name, boolean hasLock) {
    admin.createBucket(it -> it.bucket(name).objectLockEnabledForBucket(hasLock));
    var settings = settings();
    settings.put("remote.storage.url", "s3://" + name);
    return settings;
  }

  private void setVersioning(String bucket, String status) {
    admin.putBucketVersioning(
        it -> it.bucket(bucket).versioningConfiguration(versioning -> versioning.status(status)));
  }

  private List<String> versionsIn(String bucket) {
    var all = admin.listObjectVersions(it -> it.bucket(bucket));
    return Stream.concat(
            all.versions().stream().map(it -> it.key()),
            all.deleteMarkers().stream().map(it -> it.key()))
        .toList();
  }
}
