package io.barnabas.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each rule finds what it is there to find. */
class RulesTest {
  private static final SizeRule SIZES = new SizeRule(new LongFiles(""));

  private static JavaSource core(String text) {
    return JavaSource.parse(Path.of("core/log/src/main/java/io/barnabas/log/A.java"), text);
  }

  @Test
  void a_method_of_71_lines_is_too_long_and_one_of_70_is_not() {
    assertThat(SIZES.check(core(method(71)))).hasSize(1);
    assertThat(SIZES.check(core(method(70)))).isEmpty();
  }

  private static String method(int lines) {
    return "class A {\n  void m() {\n" + "    m();\n".repeat(lines - 2) + "  }\n}\n";
  }

  @Test
  void a_file_of_501_lines_is_too_long() {
    assertThat(SIZES.check(core("class A {}\n" + "//\n".repeat(500)))).hasSize(1);
    assertThat(SIZES.check(core("class A {}\n" + "//\n".repeat(499)))).isEmpty();
  }

  @Test
  void a_listed_file_may_be_long_but_its_methods_may_not() {
    JavaSource source = core("class A {}\n" + "//\n".repeat(500));
    LongFiles listed = new LongFiles("# A comment.\n" + source.file() + ": one table\n");
    assertThat(new SizeRule(listed).check(source)).isEmpty();
    assertThat(listed.check(List.of(source))).isEmpty();
    assertThat(new SizeRule(listed).check(core(method(501)))).hasSize(1);
    assertThat(new SizeRule(new LongFiles("A.java: one table")).check(source)).hasSize(1);
  }

  @Test
  void an_exception_needs_a_reason_and_a_long_file() {
    JavaSource source = core("class A {}\n" + "//\n".repeat(500));
    assertThat(new LongFiles(source.file() + "").check(List.of(source))).hasSize(1);
    assertThat(new LongFiles(source.file() + ": ").check(List.of(source))).hasSize(1);
    LongFiles listed = new LongFiles(source.file() + ": one table");
    assertThat(listed.check(List.of(core("class A {}")))).hasSize(1);
    assertThat(listed.check(List.of())).hasSize(1);
  }

  @Test
  void eight_parameters_are_too_many_for_a_constructor_but_not_for_a_record() {
    String parameters = "int a, int b, int c, int d, int e, int f, int g, int h";
    assertThat(SIZES.check(core("class A { A(" + parameters + ") {} }"))).hasSize(1);
    assertThat(SIZES.check(core("record A(" + parameters + ") {}"))).isEmpty();
  }

  @Test
  void imports_against_the_layers_are_found() {
    LayeringRule rule = new LayeringRule();
    assertThat(rule.check(core("import io.barnabas.server.Main; class A {}"))).hasSize(1);
    assertThat(rule.check(core("import io.netty.channel.Channel; class A {}"))).hasSize(1);
    assertThat(rule.check(core("import org.apache.kafka.common.Uuid; class A {}"))).hasSize(1);
    assertThat(rule.check(core("import io.barnabas.record.RecordBatch; class A {}"))).isEmpty();
    JavaSource metadata =
        JavaSource.parse(
            Path.of("core/metadata/src/main/java/io/barnabas/metadata/A.java"),
            "import io.barnabas.log.partition.PartitionLog; class A {}");
    assertThat(rule.check(metadata)).hasSize(1);
  }

  @Test
  void clocks_chance_and_threads_are_found_in_core() {
    DeterminismRule rule = new DeterminismRule();
    assertThat(rule.check(core("class A { long t = System.nanoTime(); }"))).hasSize(1);
    assertThat(rule.check(core("class A { Object r = new Random(); }"))).hasSize(1);
    assertThat(rule.check(core("class A { synchronized void m() {} }"))).hasSize(1);
    assertThat(rule.check(core("/** synchronized is a word here. */\nclass A {}"))).isEmpty();
  }

  @Test
  void documents_that_name_missing_things_are_found(@TempDir Path root) throws IOException {
    Files.createDirectories(root.resolve("core"));
    Files.writeString(root.resolve("core/RealThing.java"), "class RealThing {}");
    Files.writeString(
        root.resolve("A.md"),
        "`RealThing` and `core/RealThing.java`, but `NotThere` and [x](core/gone.md)\n");
    DocumentRule rule = new DocumentRule(new Checkout(root), Set.of());
    assertThat(rule.check(Path.of("A.md")))
        .extracting(Finding::message)
        .containsExactly(
            "names NotThere, which is not there", "names core/gone.md, which is not there");
  }

  @Test
  void a_second_root_and_a_shared_root_are_found() {
    assertThat(roots("core/log/log", "core/log/log/read", "core/config/config")).isEmpty();
    assertThat(roots("core/log/log", "core/log/other"))
        .containsExactly("core/log has the root log too");
    assertThat(roots("core/log/log", "core/remote/log/remote"))
        .containsExactly("log is the root of core/log too");
  }

  private static List<String> roots(String... modulesAndPackages) {
    List<JavaSource> sources =
        Stream.of(modulesAndPackages)
            .map(it -> it.replaceFirst("^\\w+/\\w+", "$0/src/main/java/io/barnabas") + "/A.java")
            .map(it -> JavaSource.parse(Path.of(it), "class A {}"))
            .toList();
    return RootRule.check(sources).stream().map(Finding::message).toList();
  }
}
