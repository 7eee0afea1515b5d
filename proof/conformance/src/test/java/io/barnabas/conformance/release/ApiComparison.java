package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiCompatibilityChange;
import japicmp.model.JApiParameter;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import javassist.CtClass;
import javassist.Modifier;
import javassist.NotFoundException;

/** Compares the public APIs of two builds, using the signature jars written by {@link KeepApi}. */
record ApiComparison(List<JApiClass> classes, Artifacts oldArtifacts, Artifacts artifacts) {
  /** Any Kafka release may extend this enum, so a switch over it needs a default. */
  private static final String GROWS_WITH_KAFKA = "io.barnabas.protocol.ErrorCode";

  /** The artifacts that the manual tells applications to depend on. */
  private static final List<String> LIBRARIES =
      List.of("barnabas-client", "barnabas-kafka-clients", "barnabas-test");

  static ApiComparison of(Path oldJar, Path currentJar) throws IOException {
    JApiCmpArchive old = new JApiCmpArchive(oldJar.toFile(), "n.a.");
    JApiCmpArchive current = new JApiCmpArchive(currentJar.toFile(), "n.a.");
    Options options = Options.newDefault();
    // The jars lack third-party classes, and our own unlisted ones.
    options.setIgnoreMissingClasses(true);
    return new ApiComparison(
        new JarArchiveComparator(JarArchiveComparatorOptions.of(options)).compare(old, current),
        artifactsIn(old),
        artifactsIn(current));
  }

  /** One line for each change that keeps a program from compiling or linking. */
  Set<String> breaks() {
    Set<String> breaks = new TreeSet<>(lostFromClassPaths());
    for (JApiClass type : classes) {
      if (wasPromised(type)) {
        List<String> changes = signatureChanges(type);
        type.getNewClass()
            .ifPresent(it -> changes.addAll(shapeChanges(type.getOldClass().orElseThrow(), it)));
        changes.forEach(change -> breaks.add(type.getFullyQualifiedName() + " " + change));
      }
    }
    return breaks;
  }

  /**
   * Finds artifacts that no longer provide a class. A class may move, if every artifact that
   * provided it still does so transitively.
   */
  private Set<String> lostFromClassPaths() {
    Set<String> kept =
        classes.stream()
            .filter(it -> wasPromised(it) && it.getNewClass().isPresent())
            .map(JApiClass::getFullyQualifiedName)
            .collect(toSet());
    Set<String> losses = new TreeSet<>();
    for (String artifact : LIBRARIES) {
      Set<String> lost = oldArtifacts.classPathOf(artifact);
      lost.retainAll(kept);
      lost.removeAll(artifacts.classPathOf(artifact));
      lost.forEach(
          it -> losses.add(artifact + " lost classes that are in " + artifacts.holderOf(it)));
    }
    return losses;
  }

  private static List<String> signatureChanges(JApiClass type) {
    List<String> changes = new ArrayList<>();
    // Applications cannot implement a sealed type, so adding a method to it is compatible.
    boolean wasSealed = Cases.isSealed(type.getOldClass().orElseThrow());
    Map<JApiCompatibility, String> parts = new LinkedHashMap<>();
    parts.put(type, "");
    if (type.getNewClass().isPresent()) {
      parts.put(type.getSuperclass(), " of its superclass");
      type.getInterfaces().forEach(it -> parts.put(it, " " + it.getFullyQualifiedName()));
      type.getFields().forEach(it -> parts.put(it, " " + it.getName()));
      type.getMethods().forEach(it -> parts.put(it.getReturnType(), " " + signatureOf(it)));
      for (JApiBehavior member :
          Stream.concat(type.getConstructors().stream(), type.getMethods().stream()).toList()) {
        parts.put(member, " " + signatureOf(member));
        member.getParameters().forEach(it -> parts.put(it, " " + signatureOf(member)));
      }
    }
    parts.forEach(
        (part, name) ->
            part.getCompatibilityChanges().stream()
                .filter(it -> !it.isBinaryCompatible() || !it.isSourceCompatible())
                .filter(it -> !(wasSealed && isForImplementors(it)))
                .forEach(it -> changes.add(it.getType() + name)));
    if (changes.isEmpty()
        && !(type.isBinaryCompatible() && (type.isSourceCompatible() || wasSealed))) {
      changes.add("is incompatible");
    }
    return changes;
  }

  private static String signatureOf(JApiBehavior member) {
    return member.getParameters().stream()
        .map(JApiParameter::getType)
        .collect(joining(", ", member.getName() + "(", ")"));
  }

  private static boolean isForImplementors(JApiCompatibilityChange change) {
    return switch (change.getType()) {
      case METHOD_ADDED_TO_INTERFACE,
          METHOD_ABSTRACT_ADDED_TO_CLASS,
          METHOD_ABSTRACT_ADDED_IN_SUPERCLASS,
          METHOD_ABSTRACT_ADDED_IN_IMPLEMENTED_INTERFACE ->
          true;
      default -> false;
    };
  }

  private static List<String> shapeChanges(CtClass old, CtClass current) {
    List<String> changes = new ArrayList<>();
    if (!GROWS_WITH_KAFKA.equals(old.getName())) {
      Cases.added(old, current).forEach(it -> changes.add("gained " + it));
    }
    boolean wasOpen = !Cases.isSealed(old) && !Modifier.isFinal(old.getModifiers());
    if (wasOpen && Cases.isSealed(current)) {
      changes.add("became sealed");
    }
    // Changed components break record patterns, even if the old constructor and accessors are kept.
    Optional<RecordComponents> components = RecordComponents.of(model(old));
    if (components.isPresent()
        && RecordComponents.of(model(current)).filter(components.get()::hasPatternOf).isEmpty()) {
      changes.add("has other components");
    }
    if (model(current).majorVersion() > model(old).majorVersion()) {
      changes.add("needs a later Java");
    }
    return changes;
  }

  static ClassModel model(CtClass type) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      type.getClassFile2().write(new DataOutputStream(bytes));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return ClassFile.of().parse(bytes.toByteArray());
  }

  private static boolean wasPromised(JApiClass type) {
    return type.getOldClass().filter(ApiComparison::isPromised).isPresent();
  }

  /** Whether other packages see the type. */
  private static boolean isPromised(CtClass type) {
    int modifiers = type.getModifiers();
    if (!(Modifier.isPublic(modifiers) || Modifier.isProtected(modifiers))) {
      return false;
    }
    try {
      return type.getDeclaringClass() == null || isPromised(type.getDeclaringClass());
    } catch (NotFoundException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Artifacts artifactsIn(JApiCmpArchive archive) throws IOException {
    try (ZipFile jar = new ZipFile(archive.getFile().orElseThrow())) {
      byte[] text = jar.getInputStream(jar.getEntry(KeepApi.ARTIFACTS)).readAllBytes();
      return Artifacts.parse(new String(text, UTF_8));
    }
  }
}
