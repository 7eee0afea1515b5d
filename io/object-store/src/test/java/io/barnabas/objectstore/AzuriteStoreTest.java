package io.barnabas.objectstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.utils.http.SdkHttpUtils;

/** Runs against Microsoft's emulator from npm. {@link ScriptedAzureTest} covers what it lacks. */
@Tag("slow")
class AzuriteStoreTest extends CloudStoreContract {
  private final int port = Loopback.freeAddress().getPort();
  private AutoCloseable server = () -> {};

  @BeforeAll
  void start(@TempDir Path home) throws Exception {
    Loopback.run(
        """
        mkdir -p target/azurite && cd target/azurite && from=../../src/test/azurite &&
        if ! cmp -s $from/package-lock.json installed; then
          cp $from/*.json . && npm ci --ignore-scripts --no-audit --no-fund && cp package-lock.json installed
        fi
        """);
    Path program = Path.of("target/azurite/node_modules/.bin/azurite-blob").toAbsolutePath();
    server =
        Loopback.serve(
            endpoint(),
            home,
            Map.of("AZURITE_ACCOUNTS", "account:" + AZURE_KEY),
            List.of(
                "node",
                program.toString(),
                "--blobHost",
                "127.0.0.1",
                "--blobPort",
                "" + port,
                "--inMemoryPersistence",
                "--disableTelemetry",
                "--silent"));
    URI container = URI.create(endpoint() + "/account/barnabas?restype=container&" + sas("wc"));
    var creation = (HttpURLConnection) container.toURL().openConnection();
    creation.setRequestMethod("PUT");
    assertThat(creation.getResponseCode()).isEqualTo(201);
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
    return azureSettings(endpoint, prefix);
  }

  @Override
  Map<String, String> wrongCredentials() {
    return Map.of("remote.storage.azure.account.key", "d3Jvbmc=");
  }

  @Test
  void aSasThatOnlyReadsAndListsIsEnoughToRead() throws GeneralSecurityException {
    var settings = settings();
    settings.remove("remote.storage.azure.account.key");
    settings.put("remote.storage.azure.sas.token", URLDecoder.decode(sas("rwdl"), UTF_8));
    await(open(settings).put("a", bytes("x")));
    settings.put("remote.storage.azure.sas.token", "?" + sas("rl"));
    ObjectStore reader = open(settings);
    assertThat(await(reader.get("a", 1))).isEqualTo(bytes("x"));
    assertThat(await(reader.list("", "", 9))).hasSize(1);
    assertFails(reader.put("b", bytes("x")), Reason.DENIED, "permissions");
    assertThatThrownBy(() -> await(reader.delete("a"))).hasMessageNotContaining("sig=");
  }

  private static String sas(String permissions) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(Base64.getDecoder().decode(AZURE_KEY), "HmacSHA256"));
    String signed = "account\n" + permissions + "\nb\nco\n\n2099-01-01T00:00:00Z\n\n\n2019-12-12\n";
    String signature = Base64.getEncoder().encodeToString(mac.doFinal(signed.getBytes(UTF_8)));
    return "sv=2019-12-12&ss=b&srt=co&se=2099-01-01T00:00:00Z&sp="
        + permissions
        + "&sig="
        + SdkHttpUtils.urlEncode(signature);
  }
}
