package io.barnabas.conformance.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The checksums and the bill of materials describe the archive that was made. */
class SbomTest {
  private static Path archive;

  @BeforeAll
  static void make() throws IOException, InterruptedException {
    archive = Archive.made().getFirst();
  }

  @Test
  void theChecksumsMatch() throws IOException {
    assertThat(shell(archive.getParent(), "sha256sum -c SHA256SUMS"))
        .contains(archive.getFileName() + ": OK", ".cdx.json: OK");
  }

  @Test
  void everyThirdPartyJarIsListedWithItsHashAndLicence(@TempDir Path folder) throws IOException {
    Path home = Archive.unpack(archive, folder).home();
    JsonNode sbom = new ObjectMapper().readTree(home.resolve("sbom.cdx.json").toFile());
    String hashes =
        shell(home, "find libs -name '*.jar' ! -name 'barnabas-*' | xargs sha256sum | cut -c 1-64");

    assertThat(sbom.findValuesAsText("content"))
        .containsExactlyInAnyOrderElementsOf(hashes.lines().toList());
    assertThat(sbom.findValuesAsText("purl"))
        .doesNotHaveDuplicates()
        .map(purl -> purl.replaceFirst("@\\d.*", ""))
        .contains(
            "pkg:maven/org.apache.kafka/kafka-raft",
            "pkg:maven/org.apache.zookeeper/zookeeper",
            "pkg:npm/%40preact/signals");
    assertThat(sbom.findValuesAsText("name")).contains("openjdk");
    assertThat(home.resolve("NOTICE")).isNotEmptyFile();
    assertLicences(sbom);
  }

  private static void assertLicences(JsonNode sbom) {
    Map<String, String> licences = new HashMap<>();
    for (JsonNode component : sbom.path("components")) {
      licences.put(
          component.path("name").asText(), component.at("/licenses/0/expression").asText());
    }
    assertThat(licences.values()).allMatch(it -> it.matches("[\\w.-]+( (AND|WITH) [\\w.-]+)*"));
    assertThat(licences)
        .containsEntry("netty-buffer", "Apache-2.0")
        .containsEntry("h2", "MPL-2.0")
        .containsEntry("jakarta.activation-api", "BSD-3-Clause")
        .containsEntry("@fontsource-variable/inter", "OFL-1.1");
  }

  private static String shell(Path folder, String line) throws IOException {
    Command result = Command.run("", List.of("sh", "-ec", "cd \"$0\"; " + line, folder.toString()));
    assertThat(result.exitCode()).as(result.errors()).isZero();
    return result.output();
  }
}
