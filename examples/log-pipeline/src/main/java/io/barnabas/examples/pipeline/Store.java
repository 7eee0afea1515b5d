package io.barnabas.examples.pipeline;

import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.stereotype.Component;

/**
 * Keeps the lines in a database. A line's place in the topic is its key, so one that is read again
 * counts once.
 */
@Component
class Store {
  private static final Pattern LEVEL = Pattern.compile("\\b(INFO|WARN|ERROR)");

  private final JdbcTemplate database;

  Store(JdbcTemplate database) {
    this.database = database;
  }

  @KafkaListener(topics = LogPipeline.TOPIC, groupId = "log-store", batch = "true")
  void store(List<ConsumerRecord<String, String>> lines) {
    database.batchUpdate(
        "merge into line values (?, ?, ?, ?, ?, ?)", lines.stream().map(Store::row).toList());
  }

  private static Object[] row(ConsumerRecord<String, String> line) {
    String text = Objects.requireNonNullElse(line.value(), "");
    Matcher level = LEVEL.matcher(text);
    return new Object[] {
      line.partition(),
      line.offset(),
      line.timestamp(),
      Objects.requireNonNullElse(line.key(), "unknown"),
      level.find() ? level.group() : "INFO",
      text
    };
  }
}
