package io.barnabas.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecurityFilesTest {
  private static final String KEY = "ssl.keystore.location";
  private static final String STORE = "/security/broker.pem";

  @TempDir Path root;

  @BeforeEach
  void install() throws IOException {
    for (String file :
        List.of(
            "old/bin/barnabas",
            "new/bin/barnabas",
            "old/config" + STORE,
            "new/config" + STORE,
            "etc" + STORE,
            "bare/other")) {
      Files.createDirectories(root.resolve(file).getParent());
      Files.createFile(root.resolve(file));
    }
  }

  private String storeOf(String folder, String named, String... overrides) throws IOException {
    Path file = Files.writeString(root.resolve(folder + "/server.properties"), KEY + "=" + named);
    return new ConfigFile(file, List.of(overrides))
        .read(new HostDefaults(1, "data"))
        .layers()
        .statics()
        .get(KEY);
  }

  @ParameterizedTest
  @CsvSource({
    "new/config, config, new/config",
    "new/config, ROOT/old/config, new/config",
    "new/config, ROOT/deleted/config, new/config",
    "etc, ROOT/deleted/config, etc",
    "new/config, ROOT/etc, etc",
    "etc, ROOT/old/config, old/config",
    "bare, ROOT/old/config, old/config",
    "bare, ROOT/deleted/config, deleted/config"
  })
  void storesFollowTheSettingsUnlessTheOperatorChoseOthers(String folder, String named, String used)
      throws IOException {
    assertThat(storeOf(folder, named.replace("ROOT", root.toString()) + STORE))
        .isEqualTo(root + "/" + used + STORE);
  }

  @Test
  void anOverrideCountsAsItIsGiven() throws IOException {
    String old = root + "/old/config" + STORE;

    assertThat(storeOf("new/config", old, KEY + "=" + old)).isEqualTo(old);
  }
}
