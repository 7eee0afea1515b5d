import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Unpacks the native libraries of jars into a folder. Otherwise each library copies itself to the
 * temp folder at every start, which fails where that is read-only or mounted noexec.
 */
final class NativeLibraries {
  private NativeLibraries() {}

  /**
   * BoringSSL is removed from its jar: it is large, and is only used by processes that have the
   * unpacked libraries on their library path.
   */
  static boolean staysInJar(String entry) {
    return !entry.contains("/libnetty_tcnative");
  }

  static void unpack(List<Path> jars, Platform platform, Path folder) throws IOException {
    Map<Path, byte[]> libraries = new HashMap<>();
    for (Path jar : jars) {
      read(jar, platform).forEach((name, content) -> libraries.put(folder.resolve(name), content));
    }
    try (Stream<Path> present = Files.list(Files.createDirectories(folder))) {
      for (Path outdated : present.filter(it -> !libraries.containsKey(it)).toList()) {
        Files.delete(outdated);
      }
    }
    for (Map.Entry<Path, byte[]> library : libraries.entrySet()) {
      AssembleLibraries.replace(library.getKey(), library.getValue());
    }
  }

  private static Map<String, byte[]> read(Path path, Platform platform) throws IOException {
    boolean isMusl = isMusl();
    Map<String, byte[]> libraries = new HashMap<>();
    try (ZipFile jar = new ZipFile(path.toFile())) {
      for (ZipEntry entry : jar.stream().filter(it -> it.getName().endsWith(".so")).toList()) {
        if (!platform.needs(entry.getName())) {
          continue;
        }
        String name = Path.of(entry.getName()).getFileName().toString();
        // Snappy has a second build of the same name, for musl.
        if (entry.getName().contains("-musl/") ? isMusl : !libraries.containsKey(name)) {
          try (InputStream in = jar.getInputStream(entry)) {
            libraries.put(name, in.readAllBytes());
          }
        }
      }
    }
    return libraries;
  }

  private static boolean isMusl() throws IOException {
    Path maps = Path.of("/proc/self/maps");
    return Files.exists(maps) && new String(Files.readAllBytes(maps)).contains("/ld-musl-");
  }
}
