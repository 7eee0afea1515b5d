package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TierRuleTest {
  private static final Map<Path, String> POMS =
      Map.of(
          Path.of("pom.xml"), "<module>core/plain</module><module>core/slow</module>",
          Path.of("core/plain/pom.xml"), "",
          Path.of("core/slow/pom.xml"), "<slow.tests.phase>integration-test</slow.tests.phase>");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain  | class AIT { @Test void t() {} }                          | end its name in Test
          plain  | class AIT extends StoreContract {}                       | end its name in Test
          plain  | class ATest { static class B { @Property void t() {} } } | @Nested
          absent | class ATest { @Test void t() {} }                        | modules of pom.xml
          plain  | class ATest { @Tag("slow") @Test void t() {} }           | slow.tests.phase
          slow   | @Tag("quick") class ATest { @Test void t() {} }          | quick.tests
          slow   | @Tag("Long") class ATest { @Test void t() {} }           | quick, slow or long
          """)
  void aTestThatMavenWouldMisplaceIsFound(String module, String source, String remedy) {
    assertThat(check(module, source)).singleElement().asString().contains(remedy);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          plain | class ATest { @Tag("long") @Test void t() {} }
          plain | class ATest { @Nested class B { @Test void t() {} } }
          plain | abstract class AContract { @Test void t() {} }
          slow  | @Tag("slow") class ATest { @Test void t() {} }
          """)
  void aTestInATierPasses(String module, String source) {
    assertThat(check(module, source)).isEmpty();
  }

  private static List<Finding> check(String module, String source) {
    Path file = Path.of("core", module, "src/test/java/A.java");
    return new TierRule(POMS::get).check(JavaSource.parse(file, source));
  }
}
