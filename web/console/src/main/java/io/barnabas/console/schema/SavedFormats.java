package io.barnabas.console.schema;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Json;
import io.barnabas.console.web.Request;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers the formats that each user chose for a topic. If the user may alter the topic's
 * configs, the choice also becomes the default for other users. Thread-safe.
 */
final class SavedFormats {
  private static final Logger log = LoggerFactory.getLogger(SavedFormats.class);

  /** Beyond this, the oldest choices are forgotten. */
  private static final int MAX_CHOICES = 50_000;

  private static final String EVERYBODY = "";

  private final Path file;
  private List<Choice> choices = List.of();
  private Set<String> topics = Set.of();

  record Choice(String topic, String user, Formats formats) {}

  SavedFormats(Path file) {
    this.file = file;
    try {
      if (Files.exists(file)) {
        use(List.of(Json.read(Files.readAllBytes(file), Choice[].class)));
      }
    } catch (IOException | BadRequestException e) {
      log.warn(
          "{} can't be read; choose the formats of keys and values again: {}",
          file,
          e.getMessage());
    }
  }

  /**
   * Saved formats apply only with {@code formats=saved}, so that a choice made in the browser does
   * not change the API's responses to scripts.
   */
  Formats of(String topic, Request request) {
    return (request.text("formats").equals("saved") ? saved(topic, request.user()) : Formats.AUTO)
        .overriddenBy(request);
  }

  synchronized Formats saved(String topic, String user) {
    return Stream.of(user, EVERYBODY)
        .flatMap(
            who -> choices.stream().filter(it -> topic.equals(it.topic()) && who.equals(it.user())))
        .map(Choice::formats)
        .findFirst()
        .orElse(Formats.AUTO);
  }

  /** Saves the formats in the request's body. */
  synchronized void save(String topic, Request request) throws IOException {
    Formats formats = request.body(Formats.class);
    List<String> users =
        request.permit().allows(Operation.ALTER_CONFIGS, ResourceType.TOPIC, topic)
            ? List.of(request.user(), EVERYBODY)
            : List.of(request.user());
    List<Choice> changed =
        Stream.concat(
                users.stream().map(it -> new Choice(topic, it, formats)),
                choices.stream()
                    .filter(it -> !(topic.equals(it.topic()) && users.contains(it.user()))))
            .limit(MAX_CHOICES)
            .toList();
    store(changed);
  }

  synchronized boolean has(String topic) {
    return topics.contains(topic);
  }

  synchronized void forget(String topic) throws IOException {
    store(choices.stream().filter(it -> !topic.equals(it.topic())).toList());
  }

  private void store(List<Choice> changed) throws IOException {
    Schemas.replace(file, changed);
    use(changed);
  }

  private void use(List<Choice> all) {
    choices = all;
    topics = all.stream().map(Choice::topic).collect(Collectors.toSet());
  }
}
