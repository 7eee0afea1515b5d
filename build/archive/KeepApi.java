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
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Keeps the signatures of a release for {@code PublicApiTest}: {@code java KeepApi.java
 * BUILT_CHECKOUT FILE.jar.gz}. With them CI compiles no old release, and needs none of its
 * libraries.
 */
final class KeepApi {
  private static final String RELEASED = "(core|edge|adapters)/[^/]+/target/classes/.*\\.class";
  private static final String INTERNAL = "Lio/barnabas/environment/Internal;";
  private static final int VISIBLE = ClassFile.ACC_PUBLIC | ClassFile.ACC_PROTECTED;

  private static final ClassTransform SIGNATURES_ONLY =
      ClassTransform.dropping(
              element ->
                  switch (element) {
                    case FieldModel field -> (field.flags().flagsMask() & VISIBLE) == 0;
                    case MethodModel method ->
                        (method.flags().flagsMask() & VISIBLE) == 0 || isInternal(method);
                    default -> false;
                  })
          .andThen(
              ClassTransform.transformingMethods(
                  MethodTransform.dropping(CodeModel.class::isInstance)));

  public static void main(String[] arguments) throws IOException {
    ClassFile classFiles = ClassFile.of(ConstantPoolSharingOption.NEW_POOL);
    try (ZipOutputStream jar =
        new ZipOutputStream(new GZIPOutputStream(Files.newOutputStream(Path.of(arguments[1]))))) {
      // Compressed as a whole, it is smaller.
      jar.setLevel(Deflater.NO_COMPRESSION);
      for (Path file : releasedClasses(Path.of(arguments[0]))) {
        ClassModel type = classFiles.parse(file);
        if (type.findAttribute(Attributes.enclosingMethod()).isEmpty()) {
          ZipEntry entry = new ZipEntry(type.thisClass().asInternalName() + ".class");
          entry.setTimeLocal(LocalDateTime.of(1980, 1, 1, 0, 0));
          jar.putNextEntry(entry);
          jar.write(classFiles.transformClass(type, SIGNATURES_ONLY));
        }
      }
    }
  }

  private static List<Path> releasedClasses(Path checkout) throws IOException {
    try (Stream<Path> files = Files.walk(checkout)) {
      return files
          .filter(file -> checkout.relativize(file).toString().matches(RELEASED))
          .sorted()
          .toList();
    }
  }

  private static boolean isInternal(MethodModel method) {
    return method.findAttribute(Attributes.runtimeInvisibleAnnotations()).stream()
        .flatMap(attribute -> attribute.annotations().stream())
        .anyMatch(annotation -> annotation.className().equalsString(INTERNAL));
  }
}
