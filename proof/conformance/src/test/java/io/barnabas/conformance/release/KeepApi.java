package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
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
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Keeps the signatures of a release for {@link PublicApiTest}. With them CI compiles no old
 * release, and needs none of its libraries.
 */
final class KeepApi {
  /** The entry that has the release's {@link Artifacts}. */
  static final String ARTIFACTS = "artifacts.txt";

  private static final String INTERNAL = "Lio/barnabas/environment/Internal;";
  private static final int VISIBLE = ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED;

  private static final ClassTransform WITHOUT_CODE =
      ClassTransform.transformingMethods(MethodTransform.dropping(CodeModel.class::isInstance));

  private static final ClassTransform SIGNATURES_ONLY =
      ClassTransform.dropping(
              element ->
                  switch (element) {
                    case FieldModel field -> (field.flags().flagsMask() & VISIBLE) == 0;
                    case MethodModel method ->
                        (method.flags().flagsMask() & VISIBLE) == 0
                            || (isInternal(method) && !method.flags().has(AccessFlag.ABSTRACT));
                    default -> false;
                  })
          .andThen(WITHOUT_CODE);

  private KeepApi() {}

  static Path ofRelease(Path builtCheckout, Path jarGz) throws IOException {
    return write(builtCheckout, jarGz, SIGNATURES_ONLY);
  }

  /** With internal methods, since an abstract one breaks the implementors of its type. */
  static Path ofCandidate(Path builtCheckout, Path jarGz) throws IOException {
    return write(builtCheckout, jarGz, WITHOUT_CODE);
  }

  private static Path write(Path builtCheckout, Path jarGz, ClassTransform kept)
      throws IOException {
    ClassFile classFiles = ClassFile.of(ConstantPoolSharingOption.NEW_POOL);
    try (ZipOutputStream jar =
        new ZipOutputStream(new GZIPOutputStream(Files.newOutputStream(jarGz)))) {
      // Compressed as a whole, it is smaller.
      jar.setLevel(Deflater.NO_COMPRESSION);
      add(jar, ARTIFACTS, Artifacts.of(builtCheckout).text().getBytes(UTF_8));
      for (Path module : Artifacts.modules(builtCheckout)) {
        for (Path file : Artifacts.classFiles(module)) {
          ClassModel type = classFiles.parse(file);
          if (type.findAttribute(Attributes.enclosingMethod()).isEmpty()) {
            String name = type.thisClass().asInternalName() + ".class";
            add(jar, name, classFiles.transformClass(type, kept));
          }
        }
      }
    }
    return jarGz;
  }

  private static void add(ZipOutputStream jar, String name, byte[] bytes) throws IOException {
    ZipEntry entry = new ZipEntry(name);
    entry.setTimeLocal(LocalDateTime.of(1980, 1, 1, 0, 0));
    jar.putNextEntry(entry);
    jar.write(bytes);
  }

  private static boolean isInternal(MethodModel method) {
    return method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
        .flatMap(attribute -> attribute.annotations().stream())
        .anyMatch(annotation -> annotation.className().equalsString(INTERNAL));
  }
}
