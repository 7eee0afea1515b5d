package kafka;

import io.barnabas.server.Main;

/**
 * Gives the broker's process the name of Kafka's: {@code jps} shows "Kafka", and scripts that look
 * for {@code kafka.Kafka} among the processes find it.
 */
public final class Kafka {
  private Kafka() {}

  public static void main(String[] arguments) {
    Main.main(arguments);
  }
}
