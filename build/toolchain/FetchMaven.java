import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * {@code java FetchMaven.java PINS CACHE} does for {@code mvnw.cmd} what the script {@code fetch}
 * does for {@code mvnw}: it prints the pinned Maven's folder in CACHE, and installs it if needed.
 * It keeps to Java 11, so that an old JDK gets as far as Maven's message about it.
 */
final class FetchMaven {
  private static final int TIMEOUT_MS = 60_000;

  public static void main(String[] arguments) throws NoSuchAlgorithmException {
    try {
      String[] pin =
          Files.readAllLines(Path.of(arguments[0])).stream()
              .filter(line -> line.startsWith("maven Windows "))
              .findFirst()
              .orElseThrow(() -> new IOException("none is pinned"))
              .split(" ", -1);
      Path home = Path.of(arguments[1], "maven-" + pin[2].substring(0, 12));
      if (!Files.exists(home)) {
        unpack(download(pin[3], pin[2]), home);
      }
      System.out.println(home.getFileName());
    } catch (IOException e) {
      System.err.println(
          "Barnabas needs Maven to build, but found none and could not fetch it: "
              + e.getMessage()
              + ". Put mvn on the PATH.");
      System.exit(1);
    }
  }

  private static byte[] download(String published, String checksum)
      throws IOException, NoSuchAlgorithmException {
    if (!System.getenv().getOrDefault("BARNABAS_NO_DOWNLOAD", "").isEmpty()) {
      throw new IOException("BARNABAS_NO_DOWNLOAD is set");
    }
    String mirror = System.getenv().getOrDefault("BARNABAS_TOOLCHAIN_MIRROR", "");
    String url =
        mirror.isEmpty()
            ? published
            : mirror.replaceAll("/$", "") + published.substring(published.lastIndexOf('/'));
    System.err.println("No Maven was found. Downloading " + url + " (once)...");
    URLConnection connection = URI.create(url).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    try (InputStream in = connection.getInputStream()) {
      byte[] zip = in.readAllBytes();
      byte[] digest = MessageDigest.getInstance("SHA-256").digest(zip);
      String actual = String.format("%064x", new BigInteger(1, digest));
      if (!actual.equals(checksum)) {
        throw new IOException(url + " has the SHA-256 " + actual + " instead of " + checksum);
      }
      return zip;
    }
  }

  /** The folder gets its name last, so that an interrupted run leaves no partial Maven. */
  private static void unpack(byte[] zip, Path home) throws IOException {
    Path part = Files.createTempDirectory(Files.createDirectories(home.getParent()), "part");
    try (var in = new ZipInputStream(new ByteArrayInputStream(zip))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (!entry.isDirectory()) {
          Path file = part.resolve(entry.getName().substring(entry.getName().indexOf('/') + 1));
          Files.createDirectories(file.getParent());
          Files.copy(in, file);
        }
      }
    }
    Files.move(part, home);
  }
}
