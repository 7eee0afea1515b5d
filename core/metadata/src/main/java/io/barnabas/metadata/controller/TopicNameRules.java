package io.barnabas.metadata.controller;

import io.barnabas.metadata.image.BrokerRegistration;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.CoordinatorTopics;
import io.barnabas.metadata.image.FeatureRange;
import io.barnabas.metadata.image.TopicsImage;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.RefusedException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The rules for topics' names, Kafka's. */
public final class TopicNameRules {
  private static final int MAX_LENGTH = 249;
  private static final String METADATA_LOG = "__cluster_metadata";

  /** Windows ignores what follows the dot. A bare {@code aux} is safe: its folder is aux-0. */
  private static final Pattern DEVICE =
      Pattern.compile("(?i)(con|prn|aux|nul|com[1-9]|lpt[1-9])\\.");

  private TopicNameRules() {}

  /** Whether a topic may have this name at all. */
  public static boolean isLegal(String name) {
    return fault(name) == null;
  }

  /** Whether Windows refuses the folders of a topic with this name. */
  public static boolean isDeviceName(String name) {
    return DEVICE.matcher(name).lookingAt();
  }

  /** Checks the name of a new topic. */
  static void check(String name, ClusterImage image) {
    TopicsImage topics = image.topics();
    if (topics.find(name) != null) {
      throw new RefusedException(
          ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
    }
    checkForm(name);
    String collision = topics.findCollision(name);
    if (collision != null) {
      throw invalid("Topic '" + name + "' collides with existing topic: " + collision);
    }
    Stream.concat(topics.spellingsOf(name), reservedSpelling(name).stream())
        .sorted()
        .findFirst()
        .ifPresent(other -> requireCaseSensitiveBrokers(name, other, image));
    requireNoDeviceName(name, image);
  }

  private static void requireNoDeviceName(String name, ClusterImage image) {
    Matcher device = DEVICE.matcher(name);
    List<Integer> brokers =
        device.lookingAt() ? brokersWith(FeatureRange.reservedFileNames(), image) : List.of();
    if (!brokers.isEmpty()) {
      throw invalid(
          "Topic '%s' can't be stored on the brokers %s, because Windows reserves file names that start with '%s'. Choose another name."
              .formatted(name, brokers, device.group()));
    }
  }

  /** Checks all brokers, because a reassignment may bring a topic to any of them. */
  private static List<Integer> brokersWith(FeatureRange feature, ClusterImage image) {
    return image.brokers().values().stream()
        .filter(it -> it.features().contains(feature))
        .map(BrokerRegistration::id)
        .sorted()
        .toList();
  }

  /** An internal topic needs its folders even if it does not exist yet. */
  private static Optional<String> reservedSpelling(String name) {
    return Optional.of(name.toLowerCase(Locale.ROOT))
        .filter(
            it -> !it.equals(name) && (it.equals(METADATA_LOG) || CoordinatorTopics.contains(it)));
  }

  private static void requireCaseSensitiveBrokers(String name, String other, ClusterImage image) {
    List<Integer> brokers = brokersWith(FeatureRange.caseInsensitiveFiles(), image);
    if (!brokers.isEmpty()) {
      throw invalid(
          "Topic '%s' collides with topic '%s', because file names ignore case on the brokers %s. Choose another name."
              .formatted(name, other, brokers));
    }
  }

  private static void checkForm(String name) {
    if (name.equals(METADATA_LOG)) {
      throw RefusedException.invalidRequest(
          "The topic " + METADATA_LOG + " is the controller's own.");
    }
    String fault = fault(name);
    if (fault != null) {
      throw invalid("Topic name is invalid: " + fault);
    }
  }

  /** What is wrong with the form of a name, null where nothing is. */
  private static @Nullable String fault(String name) {
    if (name.isEmpty()) {
      return "the empty string is not allowed";
    }
    if (name.equals(".") || name.equals("..")) {
      return "'.' or '..' is not allowed";
    }
    if (name.length() > MAX_LENGTH) {
      return "it is longer than " + MAX_LENGTH + " characters";
    }
    if (!name.chars().allMatch(TopicNameRules::isAllowed)) {
      return "'"
          + name
          + "' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'";
    }
    return null;
  }

  private static boolean isAllowed(int c) {
    return (c >= 'a' && c <= 'z')
        || (c >= 'A' && c <= 'Z')
        || (c >= '0' && c <= '9')
        || c == '.'
        || c == '_'
        || c == '-';
  }

  private static RefusedException invalid(String message) {
    return new RefusedException(ErrorCode.INVALID_TOPIC_EXCEPTION, message);
  }
}
