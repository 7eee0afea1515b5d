package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class CycleRuleTest {
  private static final JavaSource A =
      source("main", "a", "import io.barnabas.b.B; import io.barnabas.b.Other; class A {}");
  private static final JavaSource B =
      source(
          "main", "b", "import io.barnabas.client.C; import io.barnabas.client.Other; class B {}");
  private static final JavaSource C =
      source("main", "client", "import io.barnabas.a.A; class C {}");
  private static final String KNOWN = "# Why.\nclient -> a.A\n";

  private static JavaSource source(String tree, String name, String text) {
    return JavaSource.parse(
        Path.of("web/m/src/" + tree + "/java/" + name + ".java"),
        "package io.barnabas." + name + ";\n" + text);
  }

  private static List<String> check(String list, JavaSource... sources) {
    return new CycleRule(List.of(sources)).check(list).stream().map(Finding::toString).toList();
  }

  @Test
  void a_cycle_is_found_at_its_weakest_link_unless_that_is_listed() {
    assertThat(check("", A, B, C))
        .containsExactly(
            "web/m/src/main/java/client.java:2: client -> a.A is part of the cycle client -> a -> b -> client");
    assertThat(check(KNOWN, A, B, C)).isEmpty();
    assertThat(check("", A, B)).isEmpty();
  }

  @Test
  void another_type_needs_another_entry() {
    JavaSource more = source("main", "client", "import io.barnabas.a.A; import io.barnabas.a.New;");
    assertThat(check(KNOWN, A, B, more)).singleElement().asString().contains("client -> a.New");
  }

  @Test
  void static_imports_and_qualified_names_count_but_tests_and_comments_do_not() {
    for (String text :
        List.of("import static io.barnabas.a.A.Inner.x;", "class C { io.barnabas.a.A a; }")) {
      assertThat(check("", A, B, source("main", "client", text))).hasSize(1);
      assertThat(check(KNOWN, A, B, source("main", "client", text))).isEmpty();
      assertThat(check("", A, B, source("test", "client", text))).isEmpty();
      assertThat(check("", A, B, source("main", "client", "// " + text))).isEmpty();
    }
  }

  @Test
  void an_entry_fails_once_its_import_or_its_cycle_is_gone() {
    String stale = CycleRule.LIST + ":2: client -> a.A is gone or closes no cycle";
    assertThat(check(KNOWN, A, B)).containsExactly(stale);
    assertThat(check(KNOWN, A, C)).containsExactly(stale);
  }

  @Test
  void a_cycle_outside_the_client_cannot_be_listed() {
    JavaSource back = source("main", "b", "import io.barnabas.a.A; class B {}");
    assertThat(check("b -> a.A\n", A, back))
        .containsExactly(
            "web/m/src/main/java/b.java:2: b -> a.A is part of the cycle b -> a -> b",
            CycleRule.LIST + ":1: expected an import of the client library: b -> a.A");
  }
}
