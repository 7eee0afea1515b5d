import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Writes the jars that Barnabas runs on: without the native libraries of other platforms, and
 * without classes of old formats. A jar that would be the same again is not touched, so the JVM's
 * ahead-of-time cache, which knows jars by size and time, outlives a build that changed nothing.
 *
 * <p>Run by the build as a source file: {@code java AssembleLibraries.java FROM TO LICENCES STORES}. FROM
 * holds the jars, and in {@code class-path} the names of those that barnabas-cli.jar needs. TO gets
 * {@code class-path} too, with all names. It is written last, and always: its time is that of the
 * build. The jars in FROM's folder {@code zookeeper} go to one of that name. LICENCES is the page
 * that tells the licence of every jar that is not ours. STORES holds the object stores' libraries
 * with a {@code class-path} of its own and one list for each store, and goes to {@code stores}.
 */
final class AssembleLibraries {
  /** Jars of the same content are the same bytes. */
  private static final LocalDateTime NO_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

  private final Path to;
  private final Platform platform;

  private AssembleLibraries(Path to, Platform platform) {
    this.to = to;
    this.platform = platform;
  }

  public static void main(String[] arguments) throws IOException {
    Path from = Path.of(arguments[0]);
    List<String> jars = Stream.concat(Stream.of("barnabas-cli.jar"), listedIn(from)).toList();
    String licences = Files.readString(Path.of(arguments[2]));
    Path to = Path.of(arguments[1]);
    assemble(from.resolve("zookeeper"), to.resolve("zookeeper"), zooKeeper(from), licences);
    Path stores = Path.of(arguments[3]);
    List<String> own = listedIn(stores).filter(jar -> !jars.contains(jar)).toList();
    assemble(stores, to.resolve("stores"), own, licences);
    for (String list : List.of("s3.path", "azure.path", "gcs.path")) {
      String path = Files.readString(stores.resolve(list));
      for (String shared : jars) {
        path = path.replace("./" + shared, "../" + shared); // shipped once
      }
      replace(to.resolve("stores").resolve(list), path.getBytes(StandardCharsets.UTF_8));
    }
    assemble(from, to, jars, licences);
    NativeLibraries.unpack(
        jars.stream().map(from::resolve).toList(), Platform.current(), to.resolve("native"));
    Files.writeString(to.resolve("class-path"), String.join(":", jars) + "\n");
  }

  private static Stream<String> listedIn(Path folder) throws IOException {
    return Arrays.stream(Files.readString(folder.resolve("class-path")).strip().split(":"))
        .map(jar -> Path.of(jar).getFileName().toString());
  }

  private static List<String> zooKeeper(Path from) throws IOException {
    try (Stream<Path> files = Files.list(from.resolve("zookeeper"))) {
      return files.map(jar -> jar.getFileName().toString()).toList();
    }
  }

  private static void assemble(Path from, Path to, List<String> jars, String licences)
      throws IOException {
    requireLicences(jars, licences);
    AssembleLibraries assembly =
        new AssembleLibraries(Files.createDirectories(to), Platform.current());
    for (String jar : jars) {
      assembly.add(from.resolve(jar));
    }
    assembly.deleteOthers(jars);
  }

  /** The page names jars in backticks without their versions; a star stands for any end. */
  private static void requireLicences(List<String> jars, String page) {
    Pattern named = Pattern.compile("`([A-Za-z0-9.-]+)(\\*?)`");
    for (String jar : jars) {
      String name = jar.replaceFirst("(-\\d.*)?\\.jar$", "");
      boolean isTold =
          named
              .matcher(page)
              .results()
              .anyMatch(
                  known ->
                      known.group(2).isEmpty()
                          ? name.equals(known.group(1))
                          : name.startsWith(known.group(1)));
      if (!isTold && !name.startsWith("barnabas-")) {
        throw new IllegalStateException(
            jar + " comes with the archive: tell its licence in build/archive/licenses/README.md");
      }
    }
  }

  private void add(Path jar) throws IOException {
    Path present = to.resolve(jar.getFileName());
    if (Files.exists(present)
        && Files.getLastModifiedTime(jar).compareTo(Files.getLastModifiedTime(present)) <= 0) {
      return;
    }
    replace(present, fitted(jar));
  }

  /** Only if it differs, and never in place: a running broker may have the file open. */
  static void replace(Path file, byte[] content) throws IOException {
    if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), content)) {
      Path whole = Files.write(file.resolveSibling("part"), content);
      Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE);
    }
  }

  private byte[] fitted(Path path) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipFile jar = new ZipFile(path.toFile());
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      OldClassFiles classes = new OldClassFiles(jar);
      for (ZipEntry entry : jar.stream().filter(each -> keeps(each.getName())).toList()) {
        byte[] content = read(jar, entry);
        ZipEntry copy = new ZipEntry(entry.getName());
        copy.setTimeLocal(NO_TIME);
        out.putNextEntry(copy);
        out.write(entry.getName().endsWith(".class") ? classes.renewed(content) : content);
        out.closeEntry();
      }
    }
    return bytes.toByteArray();
  }

  private boolean keeps(String entry) {
    return platform.needs(entry) && NativeLibraries.staysInJar(entry);
  }

  private static byte[] read(ZipFile jar, ZipEntry entry) throws IOException {
    try (InputStream in = jar.getInputStream(entry)) {
      return in.readAllBytes();
    }
  }

  /** Jars of an earlier build are no longer on the class path, but would be in the archive. */
  private void deleteOthers(List<String> jars) throws IOException {
    List<Path> others;
    try (Stream<Path> files = Files.list(to)) {
      others =
          files
              .filter(file -> file.toString().endsWith(".jar"))
              .filter(file -> !jars.contains(file.getFileName().toString()))
              .toList();
    }
    for (Path other : others) {
      Files.delete(other);
    }
  }
}
