package io.barnabas.cli;

import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.ZooKeeperSettings;
import io.barnabas.metadata.MetadataStoreException;
import io.barnabas.zookeeper.layout.LiveBroker;
import io.barnabas.zookeeper.session.Znodes;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets tools take {@code --zookeeper}, as guides for Kafka before 3.0 give it: finds the brokers
 * there.
 */
public final class ZooKeeperOption {
  private static final String NAME = "--zookeeper";
  private static final String BOOTSTRAP = "--bootstrap-server";
  private static final int BROKER_PORT = 9092;
  private static final int TIME_OUT_MS = 1_000;
  private static final int LOOKS = 30;
  private static final long PAUSE_NS = 100_000_000;

  private ZooKeeperOption() {}

  /**
   * The arguments with the brokers in the place of ZooKeeper. Brokers that are named already count.
   *
   * @throws UsageException if none is found
   */
  static List<String> replaced(List<String> arguments) {
    List<String> others = new ArrayList<>();
    String address = null;
    for (int i = 0; i < arguments.size(); i++) {
      String argument = arguments.get(i);
      if (argument.startsWith(NAME + "=")) {
        address = argument.substring(NAME.length() + 1);
      } else if (argument.equals(NAME)) {
        i++;
        address = i < arguments.size() ? arguments.get(i) : "";
      } else {
        others.add(argument);
      }
    }
    if (address != null && others.stream().noneMatch(it -> it.startsWith(BOOTSTRAP))) {
      others.add(BOOTSTRAP + "=" + brokersAt(address));
    }
    return others;
  }

  /**
   * The brokers that a ZooKeeper knows, as bootstrap servers.
   *
   * @throws UsageException if none is found
   */
  public static String brokersAt(String address) {
    try (Znodes znodes = Znodes.visit(ZooKeeperSettings.at(address))) {
      List<String> brokers =
          awaitBrokers(znodes).stream().flatMap(it -> it.bootstrapServer().stream()).toList();
      if (brokers.isEmpty()) {
        throw refusal(
            "ZooKeeper at "
                + address
                + " knows of no running broker; the address needs the chroot that zookeeper.connect has",
            address);
      }
      return String.join(",", brokers);
    } catch (MetadataStoreException | InvalidConfigException e) {
      throw refusal(String.valueOf(e.getMessage()), address);
    }
  }

  /** A broker's port opens just before its znode is there, and scripts wait only for the port. */
  private static Collection<LiveBroker> awaitBrokers(Znodes znodes) {
    for (int look = 1; ; look++) {
      Collection<LiveBroker> brokers = LiveBroker.all(znodes).values();
      if (!brokers.isEmpty() || look == LOOKS) {
        return brokers;
      }
      LockSupport.parkNanos(PAUSE_NS);
    }
  }

  /** Mostly a broker is where its ZooKeeper was looked for. */
  private static UsageException refusal(String why, String address) {
    String named = address.replaceFirst("[:,/].*", "");
    String host = named.isEmpty() ? "localhost" : named;
    String found = answers(host) ? " A broker answers at " + host + "." : "";
    return new UsageException(
        "%s.%s Use %s %s:%d".formatted(why, found, BOOTSTRAP, host, BROKER_PORT));
  }

  private static boolean answers(String host) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(host, BROKER_PORT), TIME_OUT_MS);
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
