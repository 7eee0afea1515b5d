package io.barnabas.tidy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Decides from {@code .ci/gate} which slow tests a change does not need. */
record Gate(Checkout checkout, List<TestGroup> groups) {
  static Gate of(Checkout checkout) {
    return new Gate(checkout, TestGroup.parse(checkout.read(Path.of(".ci", "gate"))));
  }

  /** Returns the last group that names the class, unless any of its groups has to run. */
  Optional<TestGroup> leavesOut(TestClass test, List<String> changed) {
    boolean runs =
        changed.stream().anyMatch(test::isBeside)
            || groups.stream()
                .filter(group -> group.tests().isEmpty() || group.has(test))
                .anyMatch(
                    group -> group.inputs().isEmpty() || changed.stream().anyMatch(group::reads))
            || changed.stream().anyMatch(file -> test.imports(file, checkout));
    return runs
        ? Optional.empty()
        : groups.reversed().stream().filter(it -> it.has(test)).findFirst();
  }

  /**
   * Reads the changed files from the first argument's file, and writes Surefire's excludes to the
   * second's. Prints the groups that are left out, wholly or in part.
   */
  static void main(String[] arguments) throws IOException {
    Checkout checkout = Checkout.around(Path.of(""));
    Gate gate = of(checkout);
    List<String> changed = Files.readAllLines(Path.of(arguments[0]));
    List<String> excludes = new ArrayList<>(List.of(Slices.NESTED_CLASSES));
    Set<String> names = new TreeSet<>();
    for (TestClass test : TestClass.allIn(checkout)) {
      gate.leavesOut(test, changed)
          .ifPresent(
              group -> {
                excludes.add(test.source());
                names.add(group.name());
              });
    }
    Files.write(Path.of(arguments[1]), excludes);
    System.out.println(String.join(" ", names));
  }
}
