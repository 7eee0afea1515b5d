package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that classes link without optional dependencies. The bytecode verifier may load a type
 * that a class merely references.
 */
class WithoutSpringTest {
  @ParameterizedTest
  @CsvSource({
    "spring, BarnabasExtension",
    "spring, EmbeddedKafkaCompatibility",
    "spring, DeclaredCluster",
    "spring-kafka|kafka-clients, SpringWiring$Customizer",
    "junit, SpringWiring",
    "junit|spring, TestCluster"
  })
  void a_class_links_without_what_an_application_may_lack(String lacking, String name)
      throws Exception {
    List<URL> entries = new ArrayList<>();
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (!Path.of(entry).getFileName().toString().matches("(" + lacking + ").*")) {
        entries.add(Path.of(entry).toUri().toURL());
      }
    }
    try (var loader =
        new URLClassLoader(entries.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      assertThat(Class.forName("io.barnabas.test." + name, true, loader).getDeclaredConstructors())
          .isNotEmpty();
    }
  }
}
