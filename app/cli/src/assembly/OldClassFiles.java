import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.constant.ClassDesc;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Rewrites classes of the class file format of Java 5 or before into that of Java 8. The JVM's
 * ahead-of-time cache leaves such old classes out, and verifies them in the slow old way. Picocli's
 * are old, and rewriting them makes a tool start three times as quickly.
 */
final class OldClassFiles {
  private static final int FIRST_WITH_STACK_MAPS = ClassFile.JAVA_6_VERSION;
  private static final int TARGET = ClassFile.JAVA_8_VERSION;
  private static final int MAJOR_VERSION_AT = 6;

  private final ZipFile jar;
  private final ClassFile classFiles;

  /**
   * @param jar the one that the classes are from: the verifier's tables need their supertypes
   */
  OldClassFiles(ZipFile jar) {
    this.jar = jar;
    ClassHierarchyResolver resolver =
        ClassHierarchyResolver.defaultResolver()
            .orElse(ClassHierarchyResolver.ofResourceParsing(this::open));
    this.classFiles =
        ClassFile.of(
            StackMapsOption.GENERATE_STACK_MAPS, ClassHierarchyResolverOption.of(resolver));
  }

  /** The class in the newer format; one that is not old as it is. */
  byte[] renewed(byte[] bytes) {
    int major = Byte.toUnsignedInt(bytes[MAJOR_VERSION_AT]) << 8 | bytes[MAJOR_VERSION_AT + 1];
    if (major >= FIRST_WITH_STACK_MAPS) {
      return bytes;
    }
    ClassTransform newVersion =
        (builder, element) -> {
          switch (element) {
            case ClassFileVersion _ -> builder.withVersion(TARGET, 0);
            default -> builder.with(element);
          }
        };
    return classFiles.transformClass(
        classFiles.parse(bytes),
        ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL).andThen(newVersion));
  }

  private InputStream open(ClassDesc type) {
    String descriptor = type.descriptorString();
    ZipEntry entry = jar.getEntry(descriptor.substring(1, descriptor.length() - 1) + ".class");
    try {
      return entry == null ? null : jar.getInputStream(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
