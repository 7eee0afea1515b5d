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
 * Saves a release's signatures for {@link PublicApiTest}, so that CI need not compile old releases
 * or fetch their libraries.
 */
final class KeepApi {
  /** The jar entry that holds the release's {@link Artifacts}. */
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

  /**
   * Also keeps internal methods, because a new abstract method breaks implementations even if it is
   * internal.
   */
  static Path ofCandidate(Path builtCheckout, Path jarGz) throws IOException {
    return write(builtCheckout, jarGz, WITHOUT_CODE);
  }

  private static Path write(Path builtCheckout, Path jarGz, ClassTransform kept)
      throws IOException {
    ClassFile classFiles = ClassFile.of(ConstantPoolSharingOption.NEW_POOL);
    try (ZipOutputStream jar =
        new ZipOutputStream(new GZIPOutputStream(Files.newOutputStream(jarGz)))) {
      // Gzipping the whole jar gives a smaller file than compressing each entry.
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
