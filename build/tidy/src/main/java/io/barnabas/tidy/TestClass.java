package io.barnabas.tidy;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A test class, as the files in {@code .ci} name it.
 *
 * @param module the module's folder
 * @param source the path below the module's {@code src/test/java}
 */
record TestClass(String module, String source) {
  private static final String SOURCES = "/src/test/java/";

  /** The classes of the modules that the root POM lists. */
  static List<TestClass> allIn(Checkout checkout) {
    String pom = checkout.read(Path.of("pom.xml"));
    return checkout.files("Test.java").stream()
        .map(file -> file.toString().replace('\\', '/').split(SOURCES, -1))
        .filter(parts -> parts.length == 2 && pom.contains("<module>" + parts[0] + "</module>"))
        .map(parts -> new TestClass(parts[0], parts[1]))
        .toList();
  }

  /** The module, the last part of the package, and the class: {@code core/log/read/ReadTest}. */
  String name() {
    int start = source.lastIndexOf('/', source.lastIndexOf('/') - 1) + 1;
    return module + "/" + source.substring(start, source.length() - ".java".length());
  }

  /** Whether the file is this class's source, or lies beside it. */
  boolean isBeside(String file) {
    return Path.of(module + SOURCES + source)
        .resolveSibling("")
        .equals(Path.of(file).resolveSibling(""));
  }

  /** Whether the file is test code that this class imports itself. */
  boolean imports(String file, Checkout checkout) {
    String[] parts = file.split(SOURCES + "|\\.java$", -1);
    return parts.length == 3
        && Pattern.compile("import (static )?" + parts[1].replace("/", "\\.") + "[.;]")
            .matcher(checkout.read(Path.of(module + SOURCES + source)))
            .find();
  }
}
