package io.barnabas.zookeeper;

import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.zookeeper.layout.Json;
import io.barnabas.zookeeper.session.Change;
import io.barnabas.zookeeper.session.Znode;
import io.barnabas.zookeeper.session.ZnodeException;
import io.barnabas.zookeeper.session.Znodes;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks ZooKeeper what a broker has to know before it opens its log directories. Blocking. */
public final class Admission {
  private static final Logger log = LoggerFactory.getLogger(Admission.class);
  private static final String CLUSTER_ID = "/cluster/id";
  private static final String BROKER_SEQUENCE = "/brokers/seqid";

  private Admission() {}

  /**
   * Asks in a session of its own. It waits however long it takes: servers may start in any order.
   */
  public static <T> T ask(ZooKeeperSettings settings, Function<Znodes, T> question) {
    boolean hasComplained = false;
    while (true) {
      try (Znodes znodes = Znodes.visit(settings)) {
        return question.apply(znodes);
      } catch (ZnodeException e) {
        if (!hasComplained && e instanceof ZnodeException.Unanswered) {
          hasComplained = true;
          log.warn(
              "{}; this broker waits. Start one with bin/zookeeper-server-start.sh, or correct zookeeper.connect",
              e.getMessage());
        }
      }
    }
  }

  /** Empty where no broker has been there. */
  public static Optional<String> clusterId(Znodes znodes) {
    return znodes.read(CLUSTER_ID).map(it -> Json.parse(CLUSTER_ID, it.text()).text("id"));
  }

  /** Gives the cluster an id unless it has one, and returns the one that counts. */
  public static String found(Znodes znodes, String proposed) {
    znodes.ensure(CLUSTER_ID, Json.ofVersion(1).put("version", "1").put("id", proposed).toString());
    return clusterId(znodes).orElse(proposed);
  }

  /** A number from 1 on that no other broker gets. */
  public static int nextBrokerNumber(Znodes znodes) {
    znodes.ensure(BROKER_SEQUENCE, "");
    int last = znodes.read(BROKER_SEQUENCE).map(Znode::version).orElse(0);
    znodes.write(List.of(new Change.Update(BROKER_SEQUENCE, "", last)));
    return last + 1;
  }
}
