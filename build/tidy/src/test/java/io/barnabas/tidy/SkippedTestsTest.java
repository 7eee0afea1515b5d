package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
  }

  @Test
  void aRunWithoutReportsFails() {
    assertThatThrownBy(() -> SkippedTests.unlisted(List.of(), root))
        .hasMessageContaining("No test reports");
  }
}
