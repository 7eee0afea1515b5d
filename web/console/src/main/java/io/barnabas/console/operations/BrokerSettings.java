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

/** Reads and changes the settings of a broker. No secret leaves it. */
final class BrokerSettings {
  /** For brokers that do not mark all their secrets as sensitive. */
  private static final Pattern SECRET =
      Pattern.compile("(?i).*(password|secret|jaas\\.config|\\.key|credentials?)");

  private BrokerSettings() {}

  /**
   * One setting.
   *
   * @param value null if there is none, or it is secret
   */
  record Setting(
      String name,
      @Nullable String value,
      ConfigSource source,
      boolean isSecret,
      boolean isReadOnly,
      String meaning) {}

  /**
   * New values.
   *
   * @param values null removes a dynamic setting
   * @param isClusterWide whether they are the default of all brokers
   */
  record Changes(Map<String, @Nullable String> values, boolean isClusterWide) {
    Changes {
      if (values == null || values.isEmpty()) {
        throw new BadRequestException("values names the settings to change");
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
