package io.barnabas.metadata.mirror;

import io.barnabas.config.ConfigKey;
import io.barnabas.config.ConfigTable;
import io.barnabas.environment.text.ConfigProviders;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.MessageReader;
import io.barnabas.protocol.MessageWriter;
import io.barnabas.protocol.NearestName;
import io.barnabas.protocol.RefusedException;
import io.barnabas.protocol.login.JaasText;
import io.barnabas.protocol.login.SecurityPlugins;
import io.barnabas.protocol.mirror.LinkSettings;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Validates a link's settings. They come from a client, so they must not give access to the
 * broker's own keys, tickets or tokens. Error messages never quote secrets.
 */
final class LinkChecks {
  static final String JAAS = "sasl.jaas.config";
  private static final String USE_FILE =
      " Put the security settings into a file in each broker's mirror.config.dir, and name it in "
          + LinkSettings.SECURITY_FILE
          + ".";

  private LinkChecks() {}

  /**
   * Validates a setting, and returns whether links use it. For unused client settings, only the
   * name is stored.
   */
  static boolean checkSetting(String key, String value) {
    require(
        key.matches("[\\w.-]{1,200}"),
        "A setting's name has only letters, digits, '.', '_' and '-', and at most 200.");
    if (!LinkSettings.DEFAULTS.containsKey(key)
        && !MirrorLink.isSecurity(key)
        && !key.startsWith("mirror.")) {
      return false;
    }
    ConfigKey known = MirrorLink.isSecurity(key) ? ConfigTable.BROKER.find(key) : null;
    if (known == null
        && !LinkSettings.DEFAULTS.containsKey(key)
        && !MirrorLink.CLIENTS_ONLY.contains(key)) {
      throw invalid(
          "Unknown mirror setting "
              + key
              + NearestName.among(LinkSettings.DEFAULTS.keySet(), key)
                  .or(() -> NearestName.among(MirrorLink.CLIENTS_ONLY, key))
                  .or(() -> ConfigTable.BROKER.nearest(key))
                  .map(it -> " (did you mean " + it + "?)")
                  .orElse(""));
    }
    require(
        MessageWriter.canWrite(value),
        key + " is longer than " + MessageReader.MAX_STRING_BYTES + " bytes.");
    require(!value.equals(LinkSettings.HIDDEN), key + " needs its real value.");
    require(
        !ConfigProviders.hasPlaceholder(key, value),
        key + ": brokers resolve no config providers for a mirror.");
    requireNoPlugin(key, value);
    return true;
  }

  private static void requireNoPlugin(String key, String value) {
    require(
        SecurityPlugins.refusal(key, value).isEmpty(),
        "Only the brokers' operator may choose a plugin, as " + key + " does." + USE_FILE);
  }

  static void check(MirrorLink link, boolean isInZooKeeper) {
    List<String> servers = link.list(LinkSettings.BOOTSTRAP_SERVERS);
    require(
        !servers.isEmpty() && servers.stream().allMatch(LinkChecks::isServer),
        "bootstrap.servers must name the source's brokers, as host:port,host:port.");
    checkNumber(link, LinkSettings.REQUEST_TIMEOUT_MS, 1_000, 3_600_000);
    checkNumber(link, LinkSettings.SYNC_INTERVAL_MS, 10, 3_600_000);
    if (!link.text(LinkSettings.THROTTLE).equals("-1")) {
      checkNumber(link, LinkSettings.THROTTLE, 1, 1_000_000_000_000L);
    }
    for (String key :
        List.of(
            LinkSettings.ACLS_ENABLE,
            LinkSettings.SCHEMAS_ENABLE,
            LinkSettings.SOURCE_LOCK_ENABLE)) {
      require(
          link.stored().getOrDefault(key, "true").matches("(?i)true|false"),
          key + " must be true or false.");
    }
    link.topics();
    link.groups();
    checkSecurity(link.security());
    require(
        !isInZooKeeper || link.credentials().isEmpty(),
        "ZooKeeper would show the secrets " + link.credentials() + "." + USE_FILE);
  }

  private static boolean isServer(String text) {
    return text.matches("(\\w+://)?([\\w.-]{1,255}|\\[[\\w:.%]{2,99}]):[1-9]\\d{0,4}")
        && Integer.parseInt(text.substring(text.lastIndexOf(':') + 1)) <= 65_535;
  }

  private static void checkNumber(MirrorLink link, String key, long min, long max) {
    String text = link.text(key);
    require(
        text.matches("\\d{1,18}") && Long.parseLong(text) >= min && Long.parseLong(text) <= max,
        key + " must be a number from " + min + " to " + max + ".");
  }

  static void checkSecurity(Map<String, String> settings) {
    String file = settings.get(LinkSettings.SECURITY_FILE);
    if (file != null) {
      require(
          file.matches("\\w[\\w.-]{0,199}"),
          LinkSettings.SECURITY_FILE
              + " is the name of a file in mirror.config.dir, without a path.");
      require(
          settings.size() == 1,
          "Set "
              + LinkSettings.SECURITY_FILE
              + " or other security settings, not both: "
              + settings.keySet());
    }
    settings.forEach(LinkChecks::requireNoPlugin);
    for (String key : settings.keySet()) {
      require(
          !key.equals("ssl.keystore.location"),
          "A mirror can't name a key file on the brokers. Set ssl.keystore.key and ssl.keystore.certificate.chain, or:"
              + USE_FILE);
      require(!key.endsWith(".url"), "A mirror can't set " + key + "." + USE_FILE);
    }
    String protocol =
        settings.getOrDefault("security.protocol", "PLAINTEXT").toUpperCase(Locale.ROOT);
    require(
        protocol.matches("(SASL_)?(PLAINTEXT|SSL)"),
        "security.protocol must be PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL.");
    if (protocol.startsWith("SASL")) {
      require(
          settings.getOrDefault("sasl.mechanism", "").matches("PLAIN|SCRAM-SHA-(256|512)"),
          "sasl.mechanism must be PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512. Others use the brokers' files, network or plugins."
              + USE_FILE);
      require(!settings.getOrDefault(JAAS, "").isBlank(), protocol + " needs " + JAAS + ".");
      try {
        Map<String, String> options =
            JaasText.parseEntry(settings.getOrDefault(JAAS, "")).options();
        require(
            Stream.of("username", "password")
                .noneMatch(it -> options.getOrDefault(it, "").isEmpty()),
            JAAS + " needs a username and a password.");
      } catch (IllegalArgumentException e) {
        throw invalid(JAAS + " can't be read: " + e.getMessage());
      }
    }
  }

  static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw invalid(otherwise);
    }
  }

  private static RefusedException invalid(String why) {
    return new RefusedException(ErrorCode.INVALID_CONFIG, why);
  }
}
