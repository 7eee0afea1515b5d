package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ConstantPoolSharingOption;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.reflect.AccessFlag;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Saves the signatures of a build's public types for {@link PublicApiTest}, so that CI need not
 * compile a release or fetch its libraries.
 */
record KeepApi(Path builtCheckout, PublicTypes types) {
  /** The jar entry that holds the build's {@link Artifacts}. */
  static final String ARTIFACTS = "artifacts.txt";

  private static final int VISIBLE = ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED;

  private static final ClassTransform WITHOUT_CODE =
      ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance));

  Path ofRelease(Path jar) throws IOException {
    ClassTransform promised =
        ClassTransform.dropping(
            element ->
                switch (element) {
                  case FieldModel field -> (field.flags().flagsMask() & VISIBLE) == 0;
                  case MethodModel method ->
                      !isPromised(method) || !types.missingFrom(signatureOf(method)).isEmpty();
                  default -> false;
                });
    return write(jar, promised.andThen(WITHOUT_CODE));
  }

  /** Also keeps internal methods, because a new abstract method breaks implementations. */
  Path ofCandidate(Path jar) throws IOException {
    return write(jar, WITHOUT_CODE);
  }

  /** Returns a line for each use of an unlisted type in a signature that programs can see. */
  List<String> leaks() throws IOException {
    List<String> leaks = new ArrayList<>();
    for (ClassModel type : classes()) {
      if (type.flags().has(AccessFlag.PUBLIC)) {
        Stream.of(
                Stream.of(genericsOf(type)),
                Stream.concat(type.superclass().stream(), type.interfaces().stream())
                    .map(it -> it.asInternalName()),
                type.fields().stream()
                    .filter(it -> (it.flags().flagsMask() & VISIBLE) != 0)
                    .map(it -> it.fieldName() + " " + it.fieldType() + genericsOf(it)),
                type.methods().stream().filter(KeepApi::isPromised).map(KeepApi::signatureOf))
            .flatMap(it -> it)
            .filter(it -> !types.missingFrom(it).isEmpty())
            .forEach(it -> leaks.add(type.thisClass().asInternalName() + " " + it));
      }
    }
    return leaks;
  }

  /** The listed types and their nested types, without local and anonymous classes. */
  List<ClassModel> classes() throws IOException {
    List<ClassModel> classes = new ArrayList<>();
    for (Path module : Artifacts.modules(builtCheckout)) {
      for (Path file : Artifacts.classFiles(module)) {
        if (types.contains(Artifacts.className(module, file))) {
          classes.add(ClassFile.of().parse(file));
        }
      }
    }
    classes.removeIf(type -> type.findAttribute(Attributes.enclosingMethod()).isPresent());
    return classes;
  }

  private Path write(Path file, ClassTransform kept) throws IOException {
    ClassFile classFiles = ClassFile.of(ConstantPoolSharingOption.NEW_POOL);
    try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(file))) {
      add(jar, ARTIFACTS, Artifacts.of(builtCheckout, types).text().getBytes(UTF_8));
      for (ClassModel type : classes()) {
        String name = type.thisClass().asInternalName() + ".class";
        add(jar, name, classFiles.transformClass(type, kept));
      }
    }
    return file;
  }

  private static void add(ZipOutputStream jar, String name, byte[] bytes) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(LocalDateTime.of(1980, 1, 1, 0, 0));
    jar.putNextEntry(entry);
    jar.write(bytes);
  }

  private static boolean isPromised(MethodModel method) {
    boolean isInternal =
        method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
            .flatMap(attribute -> attribute.annotations().stream())
            .anyMatch(annotation -> annotation.classSymbol().displayName().equals("Internal"));
    return (method.flags().flagsMask() & VISIBLE) != 0
        && (!isInternal || method.flags().has(AccessFlag.ABSTRACT));
  }

  private static String signatureOf(MethodModel method) {
    return method.methodName().stringValue() + method.methodType() + genericsOf(method);
  }

  private static String genericsOf(AttributedElement element) {
    return element.findAttribute(Attributes.signature()).map(it -> " " + it.signature()).orElse("");
  }
}
