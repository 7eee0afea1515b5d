package io.barnabas.security.login;

import io.barnabas.environment.text.UserText;
import io.barnabas.protocol.login.JaasText;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds credentials in the file that {@code -Djava.security.auth.login.config} names, usually by
 * {@code KAFKA_OPTS}.
 */
public final class JaasFile {
  private static final String PROPERTY = "java.security.auth.login.config";

  private JaasFile() {}

  /**
   * The login modules of the first of these contexts that there is; none where there is no file.
   *
   * @throws InvalidLoginException if the file can't be read
   */
  public static List<JaasText.Entry> context(String... names) {
    @Nullable String file = System.getProperty(PROPERTY);
    if (file == null) {
      return List.of();
    }
    Map<String, List<JaasText.Entry>> contexts = read(file);
    for (String name : names) {
      List<JaasText.Entry> found = contexts.get(name);
      if (found != null && !found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  private static Map<String, List<JaasText.Entry>> read(String file) {
    try {
      // The JDK takes a leading equals sign to mean "this file alone".
      String name = file.replaceFirst("^=", "");
      Path path =
          name.startsWith("file:/")
              ? Path.of(URI.create(name.replace(" ", "%20")))
              : Path.of(name.replaceFirst("^file:", ""));
      return JaasText.parseFile(UserText.read(path, UserText.Comments.JAVA), JaasFile::property);
    } catch (IOException e) {
      throw new InvalidLoginException("Can't read " + e.getMessage() + " (" + PROPERTY + ")");
    } catch (IllegalArgumentException e) {
      throw new InvalidLoginException(
          "Can't read " + file + ", " + e.getMessage() + " (" + PROPERTY + ")");
    }
  }

  private static @Nullable String property(String name) {
    return name.equals("/") ? File.separator : System.getProperties().getProperty(name);
  }
}
