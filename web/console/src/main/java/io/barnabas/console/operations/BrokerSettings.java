package io.barnabas.console.operations;

import io.barnabas.client.Cluster;
import io.barnabas.client.admin.ConfigAdmin;
import io.barnabas.client.admin.ConfigEntry;
import io.barnabas.client.admin.ConfigResource;
import io.barnabas.client.admin.ConfigSource;
import io.barnabas.console.topic.TopicChanges;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Secrets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and changes a broker's configs. Secret values are never returned. */
final class BrokerSettings {
  /** Recognizes secrets by name, because some brokers do not mark all of them as sensitive. */
  private static final Pattern SECRET =
      Pattern.compile("(?i).*(password|secret|jaas\\.config|\\.key|credentials?)");

  private BrokerSettings() {}

  /**
   * One broker config.
   *
   * @param value null if the config is unset or secret
   */
  record Setting(
      String name,
      @Nullable String value,
      ConfigSource source,
      boolean isSecret,
      boolean isReadOnly,
      String meaning) {}

  /**
   * A change of broker configs.
   *
   * @param values the new values; null removes a dynamic config
   * @param isClusterWide whether to set the default for all brokers
   */
  record Changes(Map<String, @Nullable String> values, boolean isClusterWide) {
    Changes {
      if (values == null || values.isEmpty()) {
        throw new BadRequestException(
            "the field values must contain at least one setting to change");
      }
    }
  }

  static List<Setting> of(Cluster cluster, int broker) {
    cluster.refresh();
    ConfigAdmin admin = new ConfigAdmin(cluster);
    Map<String, String> meanings = admin.meanings(ConfigResource.broker(broker));
    return admin.describe(ConfigResource.broker(broker)).stream()
        .sorted(Comparator.comparing(ConfigEntry::name))
        .map(entry -> settingOf(entry, meanings.getOrDefault(entry.name(), "")))
        .toList();
  }

  private static Setting settingOf(ConfigEntry entry, String meaning) {
    String value = entry.value();
    boolean isSecret =
        entry.sensitive()
            || SECRET.matcher(entry.name()).matches()
            || (value != null && !Secrets.NONE.hiddenIn(value).equals(value));
    return new Setting(
        entry.name(), isSecret ? null : value, entry.source(), isSecret, entry.readOnly(), meaning);
  }

  static void change(Cluster cluster, int broker, Changes changes) {

    new ConfigAdmin(cluster)
        .alter(
            changes.isClusterWide()
                ? new ConfigResource(ConfigResource.Type.BROKER, "")
                : ConfigResource.broker(broker),
            TopicChanges.changesOf(changes.values()));
  }
}
