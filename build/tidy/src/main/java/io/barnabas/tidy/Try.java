package io.barnabas.tidy;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/** The program behind {@code build/try}: compiles what was edited, and runs some tests. */
final class Try {
  private static final Path ROOT = Path.of("").toAbsolutePath();

  private Try() {}

  static void main(String[] arguments) throws IOException, InterruptedException {
    List<Path> modules = modules();
    List<String> options = new ArrayList<>();
    Map<Path, List<String>> selectors = new LinkedHashMap<>();
    for (String argument : arguments) {
      if (argument.startsWith("-")) {
        options.add(argument);
      } else if (!select(argument, modules, selectors)) {
        System.err.println("There is no test " + argument);
        System.exit(2);
      }
    }
    Set<String> classPath = new LinkedHashSet<>();
    for (Path module : selectors.isEmpty() ? modules : selectors.keySet()) {
      classPath.addAll(classPath(module));
    }
    List<SourceFolder> all = modules.stream().flatMap(m -> SourceFolder.of(m).stream()).toList();
    List<SourceFolder> folders =
        all.stream().filter(folder -> classPath.contains(folder.classes().toString())).toList();
    // Add each module's own class path, since not all of its libraries are transitive.
    for (SourceFolder folder : folders) {
      classPath.addAll(classPath(folder.module()));
    }
    boolean passed =
        new Recompilation(all, folders, String.join(File.pathSeparator, classPath)).run();
    if (passed) {
      for (Map.Entry<Path, List<String>> tests : selectors.entrySet()) {
        passed &= run(tests.getKey(), options, tests.getValue());
      }
    }
    System.exit(passed ? 0 : 1);
  }

  private static List<Path> modules() throws IOException {
    return Pattern.compile("<module>(.*)</module>")
        .matcher(Files.readString(ROOT.resolve("pom.xml")))
        .results()
        .map(module -> ROOT.resolve(module.group(1)))
        .toList();
  }

  /** Adds JUnit's selectors for a class, or for its methods whose names start as given. */
  private static boolean select(String test, List<Path> modules, Map<Path, List<String>> selectors)
      throws IOException {
    String[] parts = test.split("#", 2);
    boolean found = false;
    for (Path module : modules) {
      SourceFolder tests = SourceFolder.of(module).getLast();
      for (Path file : tests.sources()) {
        if (file.endsWith(parts[0].replace('.', '/') + ".java")) {
          String name = tests.className(file);
          List<String> own = selectors.computeIfAbsent(module, _ -> new ArrayList<>());
          own.add("--select-class=" + name);
          String methods = parts.length == 2 ? Pattern.quote(parts[1]) + ".*" : ".*";
          own.add("--include-methodname=" + Pattern.quote(name) + "[^#]*#" + methods);
          found = true;
        }
      }
    }
    return found;
  }

  private static List<String> classPath(Path module) throws IOException {
    List<String> entries = new ArrayList<>();
    SourceFolder.of(module).reversed().forEach(folder -> entries.add(folder.classes().toString()));
    entries.addAll(
        List.of(
            Files.readString(module.resolve("target/test.class-path")).split(File.pathSeparator)));
    return entries;
  }

  /**
   * Replaces our jars with class folders on the test brokers' class path. The jars that Maven
   * packaged lack the latest edits.
   */
  private static void startBrokersFromClasses(Path module) throws IOException {
    Path file = module.resolve("target/broker.class-path");
    if (Files.exists(file)) {
      String ownJar =
          "(%s[^%s]*/target)/[^%2$s]*\\.jar"
              .formatted(Pattern.quote(ROOT + "/"), File.pathSeparator);
      Files.writeString(file, Files.readString(file).replaceAll(ownJar, "$1/classes"));
    }
  }

  private static boolean run(Path module, List<String> options, List<String> selectors)
      throws IOException, InterruptedException {
    startBrokersFromClasses(module);
    List<String> classPath = classPath(module);
    // The launcher goes first on the class path, because the test kit has an older JUnit.
    classPath.addFirst(ROOT.resolve("target/try/junit-platform-console-standalone.jar").toString());
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of(
            "-ea",
            "--enable-native-access=ALL-UNNAMED",
            "--sun-misc-unsafe-memory-access=allow",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:ReservedCodeCacheSize=240m",
            "-Djunit.jupiter.extensions.autodetection.enabled=true"));
    command.addAll(options);
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    command.addAll(
        List.of(
            "org.junit.platform.console.ConsoleLauncher",
            "execute",
            "--disable-banner",
            "--disable-ansi-colors",
            "--details=summary",
            "--fail-if-no-tests"));
    if (!options.contains("-Dlong")) {
      command.add("--exclude-tag=long");
    }
    command.addAll(selectors);
    Process tests = new ProcessBuilder(command).directory(module.toFile()).inheritIO().start();
    Runtime.getRuntime().addShutdownHook(new Thread(tests::destroy));
    return tests.waitFor() == 0;
  }
}
