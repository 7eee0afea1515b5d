package io.barnabas.tidy;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.reflect.AccessFlag;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Compiles the edited sources of several modules into Maven's folders. If a member or constant of a
 * type was removed or changed, the sources that use the type are recompiled too.
 */
final class Recompilation {
  private final Map<Path, SourceFolder> sources = new LinkedHashMap<>();
  private final List<SourceFolder> all;
  private final List<SourceFolder> needed;
  private final String classPath;

  /**
   * Only the {@code needed} folders are compiled. In other folders, affected classes are only
   * marked stale.
   */
  Recompilation(List<SourceFolder> all, List<SourceFolder> needed, String classPath)
      throws IOException {
    this.all = all;
    this.needed = needed;
    this.classPath = classPath;
    for (SourceFolder folder : all) {
      folder.sources().forEach(source -> sources.put(source, folder));
    }
  }

  /** Returns false if compilation fails, after printing the errors. */
  boolean run() throws IOException {
    for (SourceFolder folder : needed) {
      folder.copyEditedResources();
    }
    Map<Path, Set<String>> edited = new HashMap<>();
    for (Map.Entry<Path, SourceFolder> source : sources.entrySet()) {
      if (needed.contains(source.getValue()) && source.getValue().isStale(source.getKey())) {
        edited.put(source.getKey(), members(source.getKey()));
      }
    }
    if (!compile(edited.keySet())) {
      return false;
    }
    Set<Path> changed = new HashSet<>();
    for (Map.Entry<Path, Set<String>> before : edited.entrySet()) {
      if (!members(before.getKey()).containsAll(before.getValue())) {
        changed.add(before.getKey());
      }
    }
    Set<Path> users = usersOf(changed);
    users.removeAll(edited.keySet());
    // Mark the dependent classes stale, so that a later run compiles them if this run does not.
    for (Path user : users) {
      for (Path file : folder(user).classFiles(user)) {
        Files.setLastModifiedTime(file, FileTime.fromMillis(0));
      }
    }
    users.removeIf(user -> !needed.contains(folder(user)));
    return compile(users);
  }

  /** Returns the signatures and constants that other classes may have been compiled against. */
  private Set<String> members(Path source) throws IOException {
    Set<String> members = new HashSet<>();
    for (Path file : folder(source).classFiles(source)) {
      ClassModel type = ClassFile.of().parse(file);
      String name = type.thisClass().asInternalName();
      if (name.matches(".*\\$\\d.*")) {
        continue;
      }
      // One more abstract method, constant or subtype breaks implementations and switches.
      members.add(
          name
              + type.methods().stream().filter(m -> m.flags().has(AccessFlag.ABSTRACT)).count()
              + type.fields().stream().filter(f -> f.flags().has(AccessFlag.ENUM)).count()
              + type.findAttribute(Attributes.permittedSubclasses())
                  .map(permitted -> permitted.permittedSubclasses().size()));
      type.fields().stream()
          .filter(field -> !field.flags().has(AccessFlag.PRIVATE))
          .forEach(
              field ->
                  members.add(
                      name
                          + field.fieldName()
                          + field.fieldType()
                          + field
                              .findAttribute(Attributes.constantValue())
                              .map(value -> value.constant().constantValue())));
      type.methods().stream()
          .filter(method -> !method.flags().has(AccessFlag.PRIVATE))
          .forEach(method -> members.add(name + method.methodName() + method.methodType()));
    }
    return members;
  }

  /**
   * Finds the dependent sources by searching class files, which name every class whose members or
   * constants they use.
   */
  private Set<Path> usersOf(Set<Path> changed) throws IOException {
    Set<Path> users = new HashSet<>();
    if (changed.isEmpty()) {
      return users;
    }
    List<String> names =
        changed.stream().map(file -> folder(file).className(file).replace('.', '/')).toList();
    Pattern use = Pattern.compile("(" + String.join("|", names) + ")(?![a-zA-Z]{2})");
    for (SourceFolder folder : all) {
      for (Path file : folder.allClassFiles()) {
        Path source = folder.sourceOf(file);
        if (sources.containsKey(source)
            && use.matcher(Files.readString(file, StandardCharsets.ISO_8859_1)).find()) {
          users.add(source);
        }
      }
    }
    return users;
  }

  private boolean compile(Set<Path> files) throws IOException {
    if (files.isEmpty()) {
      return true;
    }
    System.err.println("Compiling " + files.size() + " of " + sources.size() + " files");
    for (SourceFolder folder : Set.copyOf(files.stream().map(this::folder).toList())) {
      folder.forgetMavensBuild();
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager standard =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavaFileManager intoModules =
          new ForwardingJavaFileManager<>(standard) {
            @Override
            public JavaFileObject getJavaFileForOutput(
                Location location, String name, JavaFileObject.Kind kind, FileObject source)
                throws IOException {
              Path classes = folder(standard.asPath(source)).classes();
              Path file = classes.resolve(name.replace('.', '/') + ".class");
              Files.createDirectories(file.getParent());
              return standard.getJavaFileObjects(file).iterator().next();
            }
          };
      List<String> options =
          List.of("-g", "-parameters", "-proc:none", "-nowarn", "-cp", classPath);
      return compiler
          .getTask(
              null, intoModules, null, options, null, standard.getJavaFileObjectsFromPaths(files))
          .call();
    }
  }

  private SourceFolder folder(Path source) {
    return Objects.requireNonNull(sources.get(source));
  }
}
