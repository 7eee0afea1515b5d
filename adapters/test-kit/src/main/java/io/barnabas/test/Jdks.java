package io.barnabas.test;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds a JDK that can run the broker, by reading files and without starting a process.
 *
 * @param user the user's home directory
 * @param systemFolders directories with one JDK in each subdirectory
 */
record Jdks(Map<String, String> variables, Path user, List<Path> systemFolders) {
  static final int BROKER_JAVA = 25;

  static final String HOW_TO_GET_ONE =
      "the test kit's brokers need Java 25 or later, and none was found. Your tests can stay on their Java."
          + " Install one from https://adoptium.net, or with 'sdk install java 25-tem', 'brew install --cask temurin@25'"
          + " or 'winget install EclipseAdoptium.Temurin.25.JDK'. If it is in an unusual place, name it in"
          + " BARNABAS_JAVA_HOME or -Dbarnabas.java.home";

  private static final List<String> SYSTEM =
      List.of(
          "/usr/lib/jvm",
          "/usr/lib64/jvm",
          "/usr/java",
          "/opt/java",
          "/opt",
          "/Library/Java/JavaVirtualMachines",
          "/opt/homebrew/opt",
          "/usr/local/opt");

  private static final List<String> OF_USER =
      List.of(
          ".sdkman/candidates/java",
          ".jdks",
          ".gradle/jdks",
          ".asdf/installs/java",
          ".local/share/mise/installs/java",
          ".cache/barnabas",
          "Library/Java/JavaVirtualMachines");

  /** The Java home's path within an installation: the plain, macOS and Homebrew layouts. */
  private static final List<String> LAYOUTS =
      List.of("", "Contents/Home", "libexec/openjdk.jdk/Contents/Home");

  private static final Pattern VERSION = Pattern.compile("(?m)^JAVA_VERSION=\"?(\\d{1,4})");
  private static final Pattern TOOLCHAIN = Pattern.compile("<jdkHome>\\s*([^<]*?)\\s*</jdkHome>");

  static Jdks ofThisMachine() {
    Stream<Path> siblings = Stream.ofNullable(Path.of(System.getProperty("java.home")).getParent());
    return new Jdks(
        System.getenv(),
        Path.of(System.getProperty("user.home")),
        Stream.concat(siblings, SYSTEM.stream().map(Path::of)).toList());
  }

  /** Returns the oldest JDK that is new enough, because the broker was tested on that version. */
  Optional<Path> find() {
    // GitHub's runners have JAVA_HOME_25_X64 and the like.
    Stream<Path> named =
        new TreeMap<>(variables)
            .entrySet().stream()
                .filter(it -> it.getKey().matches("(JAVA|JDK).*HOME.*"))
                .flatMap(it -> path(it.getValue()));
    Stream<Path> toolchains =
        TOOLCHAIN
            .matcher(new String(bytes(user.resolve(".m2/toolchains.xml")), UTF_8))
            .results()
            .flatMap(it -> path(it.group(1)));
    Stream<Path> onPath = Stream.of("java", "java.exe").flatMap(it -> homeOnPath(it).stream());
    // Windows has a folder for each vendor.
    Stream<Path> vendors = path(variable("ProgramFiles")).flatMap(Jdks::children);
    Stream<Path> installed =
        Stream.of(systemFolders.stream(), OF_USER.stream().map(user::resolve), vendors)
            .flatMap(folders -> folders)
            .flatMap(Jdks::children);
    return Stream.of(named, toolchains, onPath, installed)
        .flatMap(homes -> homes)
        .flatMap(home -> LAYOUTS.stream().map(home::resolve))
        .filter(home -> releaseOf(home) >= BROKER_JAVA && javaIn(home).isPresent())
        .min(Comparator.comparingInt(Jdks::releaseOf));
  }

  /** Finds a program on the PATH, and returns the parent of its directory. */
  Optional<Path> homeOnPath(String program) {
    for (Path folder :
        Stream.of(variable("PATH").split(File.pathSeparator, -1)).flatMap(Jdks::path).toList()) {
      try {
        return Optional.of(folder.resolve(program).toRealPath().resolveSibling("..").normalize());
      } catch (IOException absent) {
        // Try the next directory.
      }
    }
    return Optional.empty();
  }

  /** Returns the {@code java} executable of a Java home that the user specified. */
  static Path requireJava(Path named) {
    Path home =
        LAYOUTS.stream()
            .map(named::resolve)
            .filter(it -> javaIn(it).isPresent())
            .findFirst()
            .orElseThrow(
                () -> new IllegalStateException(named + " is not a Java home: it has no bin/java"));
    int release = releaseOf(home);
    if (release > 0 && release < BROKER_JAVA) {
      throw new IllegalStateException(
          "%s is Java %d, and the brokers need %d or later".formatted(named, release, BROKER_JAVA));
    }
    return javaIn(home).orElseThrow();
  }

  private static Optional<Path> javaIn(Path home) {
    return Stream.of("bin/java.exe", "bin/java")
        .map(home::resolve)
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns the Java major version, or 0 if unknown. */
  private static int releaseOf(Path home) {
    Matcher version = VERSION.matcher(new String(bytes(home.resolve("release")), ISO_8859_1));
    return version.find() ? Integer.parseInt(version.group(1)) : 0;
  }

  /**
   * Ignores case: Windows uses {@code Path}, and Unix shells on Windows use {@code PROGRAMFILES}.
   */
  private String variable(String name) {
    return variables.entrySet().stream()
        .filter(it -> it.getKey().equalsIgnoreCase(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  private static Stream<Path> path(String text) {
    try {
      return text.isBlank() ? Stream.empty() : Stream.of(Path.of(text));
    } catch (InvalidPathException e) {
      return Stream.empty();
    }
  }

  private static Stream<Path> children(Path folder) {
    try (Stream<Path> children = Files.list(folder)) {
      return children.sorted().toList().stream();
    } catch (IOException | UncheckedIOException absent) {
      return Stream.empty();
    }
  }

  private static byte[] bytes(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException absent) {
      return new byte[0];
    }
  }
}
