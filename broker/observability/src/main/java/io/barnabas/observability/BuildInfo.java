package io.barnabas.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Identifies this build.
 *
 * @param commit the commit, as {@code src/assembly/Commit.java} prints it
 * @param kafkaVersion the Apache Kafka release whose protocol this build implements
 */
public record BuildInfo(String version, String commit, String kafkaVersion) {
  public static final BuildInfo CURRENT = load();

  private static BuildInfo load() {
    try {
      Properties versions = new Properties();
      versions.load(new StringReader(resource("version.properties")));
      return new BuildInfo(
          versions.getProperty("barnabas", "unknown"),
          resource("commit").strip(),
          versions.getProperty("kafka", "unknown"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns "unknown" if the resource is missing, as it may be in an IDE build or a shaded jar. */
  private static String resource(String name) throws IOException {
    try (InputStream in = BuildInfo.class.getResourceAsStream(name)) {
      return in == null ? "unknown" : new String(in.readAllBytes(), UTF_8);
    }
  }

  /** Returns text such as {@code 0.3.0, commit 0b32389a}. */
  public String versionAndCommit() {
    return version + ", commit " + commit;
  }
}
