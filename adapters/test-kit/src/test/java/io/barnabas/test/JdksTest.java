package io.barnabas.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JdksTest {
  @TempDir Path root;

  private Path install(String folder, String program, String version) throws IOException {
    Path home = root.resolve(folder);
    Path java = Files.createFile(Files.createDirectories(home.resolve("bin")).resolve(program));
    assertThat(java.toFile().setExecutable(true)).isTrue();
    Files.writeString(home.resolve("release"), "OS=\"x\"\r\nJAVA_VERSION=\"" + version + "\"\r\n");
    return home;
  }

  private Optional<Path> find() {
    Map<String, String> variables =
        Map.of(
            "JAVA_HOME_25_X64",
            root.resolve("of the runner").toString(),
            "JAVA_HOME",
            "not\0a path",
            "PROGRAMFILES",
            root.resolve("Program Files").toString(),
            "Path",
            root.resolve("nothing") + File.pathSeparator + root.resolve("on path/bin"));
    return new Jdks(variables, root.resolve("user"), List.of(root.resolve("jvm"))).find();
  }

  @ParameterizedTest
  @CsvSource({
    "jvm/temurin-25, java",
    "jvm/temurin-25.jdk/Contents/Home, java",
    "jvm/openjdk@25/libexec/openjdk.jdk/Contents/Home, java",
    "user/.sdkman/candidates/java/25-tem, java",
    "user/.jdks/openjdk-25, java.exe",
    "Program Files/Eclipse Adoptium/jdk-25.0.1, java.exe",
    "of the runner, java",
    "on path, java.exe"
  })
  void a_jdk_is_found_where_installers_put_it(String folder, String program) throws IOException {
    install("jvm/old", "java", "1.8.0_402");
    install("jvm/recent", "java", "24.0.2");
    assertThat(find()).isEmpty();
    install("jvm/early-access", "java", "27-ea");
    Path home = install(folder, program, "25.0.1");
    assertThat(find()).contains(home);
    assertThat(Jdks.requireJava(home)).isEqualTo(home.resolve("bin").resolve(program));
  }

  @Test
  void mavens_toolchains_count() throws IOException {
    Path home = install("elsewhere", "java", "25");
    Path maven = Files.createDirectories(root.resolve("user/.m2"));
    Files.writeString(maven.resolve("toolchains.xml"), "<jdkHome>\n " + home + "</jdkHome>");
    assertThat(find()).contains(home);
  }

  @Test
  void a_wrong_home_is_named() throws IOException {
    Path old = install("old", "java", "21.0.4");
    assertThatThrownBy(() -> TestCluster.builder().javaHome(old).start())
        .hasMessageContaining("is Java 21");
    assertThatThrownBy(() -> TestCluster.builder().javaHome(root).start())
        .hasMessageContaining("not a Java home");
  }
}
