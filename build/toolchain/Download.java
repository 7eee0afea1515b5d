import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;

/** {@code java Download.java URL FILE}. Runs before there is a JDK 25, so it keeps to Java 11. */
final class Download {
  private static final int TIMEOUT_MS = 60_000;

  public static void main(String[] arguments) throws IOException {
    URLConnection connection = URI.create(arguments[0]).toURL().openConnection();
    connection.setConnectTimeout(TIMEOUT_MS);
    connection.setReadTimeout(TIMEOUT_MS);
    try (InputStream in = connection.getInputStream()) {
      Files.copy(in, Path.of(arguments[1]));
    } catch (IOException e) {
      System.err.println("Download failed: " + e);
      System.exit(1);
    }
  }
}
