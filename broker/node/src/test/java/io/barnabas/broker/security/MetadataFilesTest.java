package io.barnabas.broker.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.broker.BrokerProcess;
import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ScramAdmin;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import io.barnabas.protocol.login.ScramMechanism;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetadataFilesTest {
  private static final String USER = "a-user-with-a-credential";

  @Test
  void noFileWithACredentialIsReadableByOthers(@TempDir Path folder) throws IOException {
    Map<String, String> settings =
        Map.of(
            "listeners", "PLAINTEXT://127.0.0.1:0",
            "metadata.log.max.record.bytes.between.snapshots", "1");
    BrokerProcess broker =
        BrokerProcess.start(BrokerConfig.parse(settings, new HostDefaults(1, folder.toString())));
    try (Cluster cluster = broker.observed().connect()) {
      new ScramAdmin(cluster).put(USER, ScramMechanism.SCRAM_SHA_256, "secret", 4096);
    } finally {
      broker.stop();
    }

    List<Path> withCredential = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Files.readString(file, ISO_8859_1).contains(USER)) {
          withCredential.add(file);
        }
      }
    }
    assertThat(withCredential)
        .isNotEmpty()
        .allSatisfy(
            file ->
                assertThat(Files.getPosixFilePermissions(file))
                    .doesNotContain(PosixFilePermission.OTHERS_READ));
  }
}
