package io.barnabas.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.barnabas.config.BrokerConfig;
import io.barnabas.config.HostDefaults;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.apache.kafka.common.Configurable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PluginLoaderTest {
  @TempDir Path folder;

  /**
   * Returns a loader for one jar in a subfolder. The jar has empty classes that each reference the
   * class {@code named}.
   */
  private PluginLoader loaderOf(String named, String... classes) throws IOException {
    try (var out =
        new JarOutputStream(
            Files.newOutputStream(
                Files.createDirectory(folder.resolve("a b")).resolve("own.jar")))) {
      for (String name : classes) {
        out.putNextEntry(new JarEntry(name.replace('.', '/') + ".class"));
        out.write(
            ClassFile.of()
                .build(
                    ClassDesc.of(name), it -> it.constantPool().classEntry(ClassDesc.of(named))));
      }
    }
    return PluginLoader.of(Map.of("plugin.path", folder.toString()));
  }

  @Test
  void aPluginHasItsOwnLibrariesButOurInterfaces() throws Exception {
    PluginLoader loader = loaderOf("a.B", Test.class.getName(), Configurable.class.getName());
    assertThat(loader.loadClass(Test.class.getName())).isNotSameAs(Test.class);
    assertThat(loader.loadClass(TempDir.class.getName())).isSameAs(TempDir.class);
    assertThat(loader.loadClass(Configurable.class.getName())).isSameAs(Configurable.class);
  }

  @Test
  void anInternalClassIsMissedBeforeItIsUsed() throws Exception {
    PluginLoader loader = loaderOf("kafka.server.KafkaConfig", "com.acme.Own");
    assertThatThrownBy(() -> loader.loadPlugin("com.acme.Own"))
        .isInstanceOf(ClassNotFoundException.class)
        .hasMessage("kafka.server.KafkaConfig");
  }

  @Test
  void aReporterOfBrokerMetricsIsLeftOutThoughItNeedsInternalClasses() throws Exception {
    loaderOf("kafka.server.KafkaConfig", "com.acme.Own");
    BrokerConfig config =
        BrokerConfig.parse(
            Map.of("plugin.path", folder.toString(), "metric.reporters", "com.acme.Own"),
            new HostDefaults(1, "data"));
    try (Plugins plugins = Plugins.load(config, (_, _) -> Optional.empty())) {
      assertThat(plugins.telemetry()).isEmpty();
    }
  }

  @Test
  void aFolderThatIsNotThereIsAnError() {
    assertThatThrownBy(() -> PluginLoader.of(Map.of("plugin.path", folder + "/none")))
        .hasMessageContaining("none, which does not exist");
  }
}
