package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class GateTest {
  private static final Checkout CHECKOUT = Checkout.around(Path.of(""));
  private static final List<TestClass> TESTS = TestClass.allIn(CHECKOUT);
  private static final Gate GATE = Gate.of(CHECKOUT);

  private static List<String> runAfter(String... changed) {
    return TESTS.stream()
        .filter(test -> GATE.leavesOut(test, List.of(changed)).isEmpty())
        .map(test -> test.name().replaceFirst(".*/", ""))
        .toList();
  }

  @Test
  void thePromisesAKillUnderLoadAndAnotherLanguageAlwaysRun() {
    assertThat(runAfter())
        .contains("KeptDataTest", "ReleasedInterfacesTest", "ReleasedChartTest", "PublicApiTest")
        .contains("KillTest", "KcatTest");
  }

  @Test
  void aGroupRunsOnlyAfterAChangeToItsInputs() {
    assertThat(runAfter("core/log/pom.xml")).doesNotContain("ChartTest", "FormsTest");
    assertThat(runAfter("charts/barnabas/values.yaml"))
        .contains("ChartTest")
        .doesNotContain("FormsTest");
    assertThat(runAfter("web/console/pom.xml")).contains("FormsTest").doesNotContain("ChartTest");
    assertThat(runAfter("bin/launch")).contains("ArchiveTest");
  }

  @Test
  void aTestRunsAfterAChangeToItselfOrToAFileBesideIt() {
    String folder = "proof/conformance/src/test/java/io/barnabas/conformance/kubernetes/";
    assertThat(runAfter(folder + "ChartTest.java")).contains("ChartTest");
    assertThat(runAfter(folder + "Programs.java")).contains("ChartTest");
  }

  @Test
  void aTestRunsAfterAChangeToAHelperThatItImports() {
    assertThat(runAfter("proof/conformance/src/test/java/io/barnabas/conformance/wire/Wire.java"))
        .contains("AnswersTest", "FuzzTest")
        .doesNotContain("ChartTest");
  }

  @Test
  void aChangeToAModulesPomRunsAllItsTests() {
    assertThat(TESTS)
        .filteredOn(test -> !test.module().equals("proof/simulator")) // divided by feature
        .allMatch(test -> GATE.leavesOut(test, List.of(test.module() + "/pom.xml")).isEmpty());
  }

  @Test
  void everyTestRunsAfterAChangeToTheRootPom() {
    assertThat(runAfter("pom.xml")).hasSameSizeAs(TESTS);
  }

  @Test
  void everyPatternNamesSomething() {
    List<String> files = CHECKOUT.files("").stream().map(Path::toString).toList();
    for (TestGroup group : GATE.groups()) {
      for (String pattern : group.tests()) {
        assertThat(TESTS.stream().anyMatch(it -> TestGroup.matches(pattern, it.name())))
            .as("%s names a test", pattern)
            .isTrue();
      }
      for (String input : group.inputs()) {
        TestGroup alone = new TestGroup(group.name(), List.of(), List.of(input), List.of());
        assertThat(files.stream().anyMatch(alone::reads)).as("%s names a file", input).isTrue();
      }
    }
  }

  @Test
  void aMisspeltLineIsRefused() {
    assertThatThrownBy(() -> TestGroup.parse("chart\n  input charts\n"))
        .hasMessageContaining("input charts");
  }
}
