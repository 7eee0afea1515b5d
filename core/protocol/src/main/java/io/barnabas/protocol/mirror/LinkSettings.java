package io.barnabas.protocol.mirror;

import static java.util.Map.entry;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The names of a link's own settings. Security settings use the standard client names. */
public final class LinkSettings {
  public static final String BOOTSTRAP_SERVERS = "bootstrap.servers";
  public static final String REQUEST_TIMEOUT_MS = "request.timeout.ms";
  public static final String TOPICS_INCLUDE = "mirror.topics.include";
  public static final String TOPICS_EXCLUDE = "mirror.topics.exclude";
  public static final String GROUPS_INCLUDE = "mirror.groups.include";
  public static final String GROUPS_EXCLUDE = "mirror.groups.exclude";
  public static final String ACLS_ENABLE = "mirror.acls.enable";
  public static final String SCHEMAS_ENABLE = "mirror.schemas.enable";
  public static final String SOURCE_LOCK_ENABLE = "mirror.source.lock.enable";
  public static final String SYNC_INTERVAL_MS = "mirror.sync.interval.ms";
  public static final String THROTTLE = "mirror.throttle.bytes.per.second";

  /**
   * Set this when altering a link, to accept a source that was restored under a new cluster id. It
   * is not stored as a setting.
   */
  public static final String SOURCE_CLUSTER_ID = "mirror.source.cluster.id";

  /** Names a file in each broker's {@code mirror.config.dir} that has the security settings. */
  public static final String SECURITY_FILE = "mirror.security.file";

  public static final Map<String, String> DEFAULTS =
      Map.ofEntries(
          entry(BOOTSTRAP_SERVERS, ""),
          entry(REQUEST_TIMEOUT_MS, "30000"),
          entry(TOPICS_INCLUDE, ""),
          entry(TOPICS_EXCLUDE, ""),
          entry(GROUPS_INCLUDE, ".*"),
          entry(GROUPS_EXCLUDE, ""),
          entry(ACLS_ENABLE, "false"),
          entry(SCHEMAS_ENABLE, ""),
          entry(SOURCE_LOCK_ENABLE, "true"),
          entry(SYNC_INTERVAL_MS, "5000"),
          entry(THROTTLE, "-1"));

  /** Config records with this name prefix hold mirroring state rather than settings. */
  public static final String STORED = "barnabas.mirror.";

  /** Stands for a secret in a description. */
  public static final String HIDDEN = "[hidden]";

  private LinkSettings() {}

  /**
   * Splits a list of names and patterns at commas, except the comma in a {@code {n,m}} quantifier.
   */
  public static List<String> split(String list) {
    return Stream.of(list.split(",(?!\\d*})"))
        .map(String::strip)
        .filter(it -> !it.isEmpty())
        .toList();
  }
}
