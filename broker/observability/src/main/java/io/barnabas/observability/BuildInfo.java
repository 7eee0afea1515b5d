package io.barnabas.observability;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.environment.Internal;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.util.Properties;

/**
 * Which build this is.
 *
 * @param commit as {@code build/commit} prints it
 * @param kafkaVersion the release of Apache Kafka whose protocol it speaks
 */
@Internal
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

  /** An IDE's build, or a shaded jar, may lack the resource. That is no reason not to start. */
  private static String resource(String name) throws IOException {
    try (InputStream in = BuildInfo.class.getResourceAsStream(name)) {
      return in == null ? "unknown" : new String(in.readAllBytes(), UTF_8);
    }
  }

  /** Such as {@code 0.3.0, commit 0b32389a}. */
  public String versionAndCommit() {
    return version + ", commit " + commit;
  }
}
