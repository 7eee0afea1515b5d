package io.barnabas.tidy;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.TreeScanner;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import javax.lang.model.element.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Every test belongs to a tier: {@code ./mvnw test}, {@code ./mvnw verify} or {@code -Dlong} runs
 * it. Maven passes silently over a test whose class name, tag or module it does not expect.
 *
 * @param files reads a file by its path in the checkout
 */
record TierRule(Function<Path, String> files) implements JavaRule {
  private static final Set<String> TEST_ANNOTATIONS =
      Set.of(
          "Test",
          "ParameterizedTest",
          "RepeatedTest",
          "TestFactory",
          "TestTemplate",
          "Property",
          "ForReleases",
          "ForAssignors");

  /**
   * Exempt files: the outside project that OutsideProjectTest builds, and the program behind
   * keep-data.
   */
  private static final String RUN_BY_OTHERS = "examples/spring-boot/.*|.*/release/KeepData\\.java";

  @Override
  public List<Finding> check(JavaSource source) {
    List<Finding> findings = new ArrayList<>();
    if (source.isTest() && !source.file().toString().matches(RUN_BY_OTHERS)) {
      new Scanner(source, findings).scan(source.unit(), null);
    }
    return findings;
  }

  private final class Scanner extends TreeScanner<@Nullable Void, @Nullable Void> {
    private final JavaSource source;
    private final List<Finding> findings;
    private final String module;

    Scanner(JavaSource source, List<Finding> findings) {
      this.source = source;
      this.findings = findings;
      this.module = source.file().toString().replaceFirst("/src/test/.*", "");
    }

    @Override
    public @Nullable Void visitClass(ClassTree type, @Nullable Void context) {
      if (hasTests(type)) {
        if (!source.unit().getTypeDecls().contains(type)) {
          require(has(type.getModifiers(), Set.of("Nested")), type, "annotate it with @Nested");
        } else {
          require(type.getSimpleName().toString().endsWith("Test"), type, "end its name in Test");
          require(
              files.apply(Path.of("pom.xml")).contains("<module>" + module + "</module>"),
              type,
              "add " + module + " to the modules of pom.xml");
        }
      }
      return super.visitClass(type, null);
    }

    @Override
    public @Nullable Void visitAnnotation(AnnotationTree annotation, @Nullable Void context) {
      if (nameOf(annotation).equals("Tag")) {
        switch (annotation.getArguments().getFirst().toString().replaceAll(".*= |\"", "")) {
          case "long" -> {}
          case "slow" -> requireInPom("<slow.tests.phase>integration-test<", annotation);
          case "quick" -> requireInPom("<quick.tests>quick<", annotation);
          default -> require(false, annotation, "use the tag quick, slow or long");
        }
      }
      return null;
    }

    private void requireInPom(String property, Tree tag) {
      require(
          files.apply(Path.of(module, "pom.xml")).contains(property),
          tag,
          "this tag needs the property " + property + "/...> in " + module + "/pom.xml");
    }

    private void require(boolean holds, Tree tree, String remedy) {
      if (!holds) {
        long line = source.lineOf(source.positions().getStartPosition(source.unit(), tree));
        findings.add(new Finding(source.file(), line, "a test belongs to no tier: " + remedy));
      }
    }
  }

  private static boolean hasTests(ClassTree type) {
    boolean inherits = String.valueOf(type.getExtendsClause()).matches(".*(Test|Contract)");
    return type.getKind() == Tree.Kind.CLASS
        && !type.getModifiers().getFlags().contains(Modifier.ABSTRACT)
        && (inherits || type.getMembers().stream().anyMatch(TierRule::isTest));
  }

  private static boolean isTest(Tree member) {
    return member instanceof MethodTree method && has(method.getModifiers(), TEST_ANNOTATIONS);
  }

  private static boolean has(ModifiersTree modifiers, Set<String> annotations) {
    return modifiers.getAnnotations().stream().anyMatch(it -> annotations.contains(nameOf(it)));
  }

  private static String nameOf(AnnotationTree annotation) {
    return annotation.getAnnotationType().toString().replaceFirst(".*\\.", "");
  }
}
