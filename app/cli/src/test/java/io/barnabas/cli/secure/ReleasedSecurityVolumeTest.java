package io.barnabas.cli.secure;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.LastRun;
import io.barnabas.config.SecurityFiles;
import io.barnabas.environment.real.NioVolume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pins the files by which 0.6.0 secures a container. They must never change. */
class ReleasedSecurityVolumeTest {
  @Test
  void thePlaceOfTheVolume() {
    assertThat(SecurityFiles.CONTAINER_FOLDER).isEqualTo("/opt/barnabas/config/security");
  }

  @Test
  void theFilesOfTheVolumeAndTheMarkOfTheData(@TempDir Path root)
      throws IOException, GeneralSecurityException {
    Path volume = root.resolve("security");
    Path data = Files.createDirectory(root.resolve("data"));
    Map<String, String> settings = Map.of("log.dirs", data.toString());
    var security = new ContainerSecurity(volume);

    security.enable(settings, List.of("a.example", "b.example"), null);

    assertThat(volume.toFile().list())
        .contains("ca.pem", "ca-key.pem", "client.properties", "kcat.conf");
    assertThat(volume.resolve("secured")).content().isEqualTo("a.example\nb.example");
    assertThat(LastRun.read(new NioVolume(), data).protections())
        .containsOnly(LastRun.Protection.values());

    Files.writeString(volume.resolve("kcat.conf"), "sasl.username=admin\nsasl.password=kept\n");
    assertThat(security.applyTo(settings).values()).anyMatch(it -> it.contains("\"kept\""));
  }
}
