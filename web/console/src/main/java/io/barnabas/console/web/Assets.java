package io.barnabas.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The files that pages are made of, out of the class path. */
public final class Assets {
  private static final String FOLDER = "/io/barnabas/console/pages";
  private static final Pattern FILE = Pattern.compile("(?:/[a-z0-9-]+){1,3}\\.([a-z0-9]+)");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html; charset=utf-8",
          "js", "text/javascript; charset=utf-8",
          "css", "text/css; charset=utf-8",
          "svg", "image/svg+xml",
          "woff2", "font/woff2");

  /** Requests for files wait for no turn, so they share one copy. */
  private static final Map<String, byte[]> READ = new ConcurrentHashMap<>();

  private Assets() {}

  /** The file of a path, null if it names none. */
  static @Nullable Answer find(String path) throws IOException {
    var name = FILE.matcher(path);
    String type = name.matches() ? TYPES.get(name.group(1)) : null;
    if (type == null) {
      return null;
    }
    byte[] bytes = READ.get(path);
    if (bytes == null) {
      try (InputStream file = Assets.class.getResourceAsStream(FOLDER + path)) {
        if (file == null) {
          return null;
        }
        bytes = file.readAllBytes();
        READ.put(path, bytes);
      }
    }
    return new Answer.Content(Answer.OK, type, ByteBuffer.wrap(bytes));
  }

  /** Whether a script would lie there. A page's path can end alike: a topic may be events.js. */
  static boolean isForScripts(String path) {
    return path.matches("(/page|/lib)?/[^/]*\\.js[^/]*");
  }

  /**
   * The one document; its script shows what the address says.
   *
   * @param prefix of the public URL. Without one, links lead up from the path to the console's
   *     root, so they also hold below a prefix that only the proxy knows.
   */
  static Answer page(String prefix, String path) throws IOException {
    if (!(find("/index.html")
        instanceof Answer.Content(int status, String type, ByteBuffer body))) {
      throw new IOException("the pages are missing from the class path");
    }
    int depth = (int) path.chars().skip(1).filter(it -> it == '/').count();
    String root = prefix.isEmpty() ? "./" + "../".repeat(depth) : prefix + "/";
    String text = UTF_8.decode(body).toString().replace("=\"/", "=\"" + root);
    return new Answer.Content(status, type, ByteBuffer.wrap(text.getBytes(UTF_8)));
  }
}
