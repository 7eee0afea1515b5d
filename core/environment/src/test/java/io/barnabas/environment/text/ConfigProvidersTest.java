package io.barnabas.environment.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConfigProvidersTest {
  @TempDir Path folder;

  @Test
  void valuesComeFromVariablesFilesAndDirectories() throws IOException {
    Files.writeString(folder.resolve("secrets"), "\uFEFFpw=from file\r\n");
    Files.writeString(folder.resolve("pw"), "from directory\n");

    assertThat(
            resolve(
                "config.providers=env, f,dir",
                "config.providers.f.class=" + ConfigProvider.PACKAGE + "FileConfigProvider",
                "a=<${env:PW}|${f:@/secrets:pw}|${dir:@:pw}>"))
        .isEqualTo(Map.of("a", "<$1\\${env:PW}|from file|from directory>"));
  }

  @Test
  void aPlaceholderThatCannotBeResolvedIsNeverTheValue() throws IOException {
    Files.writeString(folder.resolve("secrets"), "pw=1");

    refused("no such environment variable", "config.providers=env", "a=${env:NONE}");
    refused("no path or default", "config.providers=env", "a=${env:NONE:-x}");
    refused("has no key other", "config.providers=file", "a=${file:@/secrets:other}");
    refused("no such file", "config.providers=dir", "a=${dir:@:none}");
    refused("does not list 'evn'", "config.providers=env", "a=${evn:PW}");
    refused("does not list 'env'", "a=${env:PW}");
    refused("does not list 'vault'", "sasl.jaas.config=M required password=\"${vault:a:b}\";");
    refused("a.Vault is not supported", "config.providers=v", "config.providers.v.class=a.Vault");
  }

  @Test
  void providersKeepToWhatTheyAreAllowed() throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("in")).resolve("pw"), "inside");
    Files.createSymbolicLink(folder.resolve("in/link"), Files.createFile(folder.resolve("out")));
    String dir = "config.providers=dir\nconfig.providers.dir.param.allowed.paths=@/in";

    assertThat(resolve(dir, "a=${dir:@/in:pw}")).containsEntry("a", "inside");
    refused("allowed.paths", dir, "a=${dir:@/in/..:out}");
    refused("allowed.paths", dir, "a=${dir:@/in:link}");
    refused("file name", dir, "a=${dir:@/in:../out}");
    refused(
        "allowlist.pattern",
        "config.providers=env\nconfig.providers.env.param.allowlist.pattern=KAFKA_.*",
        "a=${env:PW}");
  }

  @Test
  void otherTextWithBracesStaysText() throws IOException {
    assertThat(resolve("ssl.key.password=x${a:b}y", "b=${name}"))
        .isEqualTo(Map.of("ssl.key.password", "x${a:b}y", "b", "${name}"));
  }

  private void refused(String cause, String... lines) {
    assertThatThrownBy(() -> resolve(lines)).hasMessageContaining(cause);
  }

  private Map<String, String> resolve(String... lines) throws IOException {
    String text = String.join("\n", lines).replace("@", folder.toString());
    return ConfigProviders.resolve(UserProperties.parse(text, "f"), Map.of("PW", "$1\\${env:PW}"));
  }
}
