package io.barnabas.conformance.release;

import java.lang.classfile.Attributes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javassist.CtClass;
import javassist.CtField;
import javassist.Modifier;

/** Compares what a switch without a default has to name, which japicmp does not. */
final class Cases {
  private Cases() {}

  /** What a switch that was exhaustive over the old type misses of the current one. */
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

  /** With a hidden case, every switch outside the package has a default. */
  private static boolean canBeNamed(CtClass sealed) {
    return permitted(sealed).stream()
        .allMatch(it -> Modifier.isPublic(it.getModifiers()) || (isClosed(it) && canBeNamed(it)));
  }

  /** A new sealed type between the parent and its old cases is no new case. */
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
