package io.barnabas.conformance.release;

import java.lang.classfile.Attributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javassist.CtClass;
import javassist.CtField;
import javassist.Modifier;

/** Finds changes that break exhaustive switches, which japicmp does not detect. */
final class Cases {
  private Cases() {}

  /**
   * Returns the cases of the current type that an exhaustive switch over the old type would miss.
   */
  static List<String> added(CtClass old, CtClass current) {
    if (old.isEnum()) {
      List<String> added = new ArrayList<>(constants(current));
      added.removeAll(constants(old));
      return added;
    }
    if (!isClosed(old) || !canBeNamed(old)) {
      return new ArrayList<>();
    }
    return isClosed(current) ? uncovered(current, permitted(old)) : List.of("any subtype");
  }

  static boolean isSealed(CtClass type) {
    return !permitted(type).isEmpty();
  }

  private static boolean isClosed(CtClass type) {
    return isSealed(type) && Modifier.isAbstract(type.getModifiers());
  }

  /** Whether other packages can name every case. If not, their switches already have a default. */
  private static boolean canBeNamed(CtClass sealed) {
    return permitted(sealed).stream()
        .allMatch(it -> Modifier.isPublic(it.getModifiers()) || (isClosed(it) && canBeNamed(it)));
  }

  /**
   * Returns the subtypes that the old cases do not cover. A sealed type inserted between the parent
   * and its old cases does not count.
   */
  private static List<String> uncovered(CtClass type, List<CtClass> oldCases) {
    if (oldCases.stream().anyMatch(it -> it.getName().equals(type.getName()))) {
      return List.of();
    }
    return isClosed(type)
        ? permitted(type).stream().flatMap(it -> uncovered(it, oldCases).stream()).toList()
        : List.of(type.getSimpleName().replaceFirst(".*\\$", ""));
  }

  private static List<String> constants(CtClass type) {
    return Arrays.stream(type.getDeclaredFields())
        .filter(it -> Modifier.isEnum(it.getModifiers()))
        .map(CtField::getName)
        .toList();
  }

  private static List<CtClass> permitted(CtClass type) {
    return type.isEnum()
        ? List.of()
        : ApiComparison.model(type).findAttribute(Attributes.permittedSubclasses()).stream()
            .flatMap(it -> it.permittedSubclasses().stream())
            .map(it -> type.getClassPool().getOrNull(it.asInternalName().replace('/', '.')))
            .toList();
  }
}
