package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SkippedTestsTest {
  @TempDir Path root;

  @Test
  void aSkipIsAllowedOnlyForItsClassAndMessageAndWithAReason() throws IOException {
    Files.writeString(
        Files.createDirectory(root.resolve("surefire-reports")).resolve("TEST-a.xml"),
        """
        <testsuite>
          <testcase classname="a.One" name="ran"/>
          <testcase classname="a.One" name="disabled"><skipped message="no tokens"/></testcase>
          <testcase classname="a.One" name="assumed"><skipped>Assumption failed: no tokens</skipped></testcase>
          <testcase classname="a.One" name="otherMessage"><skipped message="no kcat"/></testcase>
          <testcase classname="a.Two" name="noReason"><skipped message="no tokens"/></testcase>
        </testsuite>
        """);
    assertThat(SkippedTests.unlisted(List.of("One | no tokens | why", "Two | no tokens"), root))
        .extracting(SkippedTests.Skip::method)
        .containsExactly("otherMessage", "noReason");
    assertThat(SkippedTests.summary(root, FileTime.fromMillis(0)))
        .containsExactly("Skipped in One: no kcat", "Skipped in One, Two: no tokens");
    assertThat(SkippedTests.summary(root, FileTime.from(Instant.now().plusSeconds(9)))).isEmpty();
  }

  @Test
  void aRunWithoutReportsFails() {
    assertThatThrownBy(() -> SkippedTests.unlisted(List.of(), root))
        .hasMessageContaining("No test reports");
  }
}
