import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells which native libraries in a jar are for one platform. Most jars name system and processor
 * in the folders ({@code linux/amd64}, {@code Linux/x86_64-musl}), Netty's name the processor in
 * the file ({@code epoll_aarch_64.so}).
 *
 * @param systems the names that jars have for the operating system
 * @param processors the names that they have for the processor
 */
record Platform(List<String> systems, List<String> processors) {
  private static final Pattern IN_FOLDERS =
      Pattern.compile("(?:.*/)?(\\w+)/([\\w-]+)/[^/]+\\.(?:so|a|dll|dylib|jnilib)");
  private static final Pattern IN_NAME =
      Pattern.compile("meta-inf/native/[^/]+?_(x86_64|aarch_64|riscv64)\\.(?:so|dll|jnilib)");

  /** The one that this program runs on. */
  static Platform current() {
    return of(System.getProperty("os.name"), System.getProperty("os.arch"));
  }

  /** The one that Java calls by these names. */
  static Platform of(String system, String processor) {
    return new Platform(
        switch (system.split(" ", -1)[0]) {
          case "Mac" -> List.of("mac", "darwin");
          case "Windows" -> List.of("win", "windows");
          default -> List.of(system.toLowerCase(Locale.ROOT));
        },
        switch (processor) {
          case "amd64", "x86_64" -> List.of("amd64", "x86_64");
          case "aarch64" -> List.of("aarch64", "aarch_64");
          default -> List.of(processor);
        });
  }

  /** Whether a jar's entry is of use here: anything but a native library of another platform. */
  boolean needs(String entry) {
    String path = entry.toLowerCase(Locale.ROOT);
    Matcher name = IN_NAME.matcher(path);
    if (name.matches()) {
      return processors.contains(name.group(1));
    }
    Matcher folders = IN_FOLDERS.matcher(path);
    return !folders.matches()
        || systems.contains(folders.group(1))
            && processors.stream().anyMatch(folders.group(2)::startsWith);
  }
}
