package io.barnabas.examples.pipeline;

import java.util.concurrent.CompletableFuture;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/**
 * Takes lines over HTTP, and answers when they are durable. {@code barnabas ship} is the other way
 * in.
 */
@RestController
class Collector {
  private final KafkaTemplate<String, String> kafka;

  Collector(KafkaTemplate<String, String> kafka) {
    this.kafka = kafka;
  }

  @PostMapping(path = "/logs/{source}", consumes = "text/plain")
  void collect(@PathVariable String source, @RequestBody String text) {
    CompletableFuture.allOf(
            text.lines()
                .map(line -> kafka.send(LogPipeline.TOPIC, source, line))
                .toArray(CompletableFuture[]::new))
        .join();
  }
}
