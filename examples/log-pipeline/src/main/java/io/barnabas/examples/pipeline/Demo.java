package io.barnabas.examples.pipeline;

import java.time.Instant;
import java.util.Random;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/**
 * Makes up the lines of a shop, so that there is something to see. Its payments fail now and then.
 */
@Component
@ConditionalOnProperty("demo")
class Demo {
  private final Collector collector;
  private final Random chance = new Random();

  Demo(Collector collector) {
    this.collector = collector;
  }

  @Scheduled(fixedDelay = 100)
  void write() {
    boolean isBankAway = Instant.now().getEpochSecond() % 30 < 6;
    collector.collect("web", "INFO GET /articles 200\n".repeat(chance.nextInt(8)));
    collector.collect("stock", chance.nextInt(4) == 0 ? "WARN few are left" : "INFO reserved");
    collector.collect(
        "payments",
        (isBankAway ? "ERROR the bank does not answer about order " : "INFO charged order ")
            + chance.nextInt(10_000));
  }
}
