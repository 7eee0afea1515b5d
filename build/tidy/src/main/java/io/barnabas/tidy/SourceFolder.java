package io.barnabas.tidy;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/** A module's {@code src/main} or {@code src/test}, and the folder that Maven builds it into. */
record SourceFolder(Path module, Path root, Path classes) {
  /** Returns the module's main folder, then its test folder. */
  static List<SourceFolder> of(Path module) {
    return List.of(
        new SourceFolder(module, module.resolve("src/main"), module.resolve("target/classes")),
        new SourceFolder(
            module, module.resolve("src/test"), module.resolve("target/test-classes")));
  }

  List<Path> sources() throws IOException {
    return files(root.resolve("java")).stream()
        .filter(file -> file.toString().endsWith(".java") && !file.endsWith("package-info.java"))
        .toList();
  }

  String className(Path source) {
    return path(source).replace(File.separatorChar, '.');
  }

  boolean isStale(Path source) {
    return isNewer(source, classes.resolve(path(source) + ".class"));
  }

  /** The class files of the source's top-level type and of the types inside it. */
  List<Path> classFiles(Path source) throws IOException {
    Path stem = classes.resolve(path(source));
    Path folder = stem.resolveSibling("");
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    String name = stem.getFileName().toString();
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(file -> file.getFileName().toString().split("[$.]", 2)[0].equals(name))
          .sorted()
          .toList();
    }
  }

  List<Path> allClassFiles() throws IOException {
    return files(classes).stream().filter(file -> file.toString().endsWith(".class")).toList();
  }

  Path sourceOf(Path classFile) {
    String name = classes.relativize(classFile).toString().split("[$.]", 2)[0];
    return root.resolve("java").resolve(name + ".java");
  }

  void copyEditedResources() throws IOException {
    Path resources = root.resolve("resources");
    for (Path file : files(resources)) {
      Path copy = classes.resolve(resources.relativize(file));
      // Skip resources in which Maven fills in the version.
      if (isNewer(file, copy)
          && !Files.readString(file, StandardCharsets.ISO_8859_1).contains("${project.")) {
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
      }
    }
  }

  /** Forces Maven's next build to recompile this module, so that the checkers run. */
  void forgetMavensBuild() throws IOException {
    for (Path file : files(module.resolve("target/maven-status"))) {
      if (file.endsWith("inputFiles.lst")) {
        Files.writeString(file, "");
      }
    }
  }

  private String path(Path source) {
    String path = root.resolve("java").relativize(source).toString();
    return path.substring(0, path.length() - ".java".length());
  }

  private static boolean isNewer(Path file, Path than) {
    return file.toFile().lastModified() > than.toFile().lastModified();
  }

  private static List<Path> files(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(folder)) {
      return files.filter(Files::isRegularFile).toList();
    }
  }
}
