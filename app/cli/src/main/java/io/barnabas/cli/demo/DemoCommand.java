package io.barnabas.cli.demo;

import io.barnabas.cli.Console;
import io.barnabas.cli.OrderlyEnd;
import io.barnabas.cli.OwnLogin;
import io.barnabas.client.ClientConfig;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.client.Cluster;
import io.barnabas.client.Serializer;
import io.barnabas.client.ServerErrorException;
import io.barnabas.client.admin.GroupAdmin;
import io.barnabas.client.admin.NewTopic;
import io.barnabas.client.admin.TopicAdmin;
import io.barnabas.client.network.BrokerAddress;
import io.barnabas.client.produce.Producer;
import io.barnabas.client.produce.ProducerRecord;
import io.barnabas.client.produce.Sent;
import io.barnabas.environment.text.ShellWord;
import io.barnabas.protocol.ErrorCode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code barnabas demo}. */
@Command(
    name = "demo",
    sortOptions = false,
    description = {
      "Play a small shop on a running broker: orders and payments, a group that keeps up with them"
          + " and one that falls behind. Unpaid orders expire through scheduled messages. The web console shows it, and after a minute an alert.",
      "",
      "It runs until Ctrl-C, and then deletes what it has made."
    },
    footer = {"", "Example:", "  barnabas demo"})
public final class DemoCommand implements Callable<Integer> {
  private static final int PARTITIONS = 3;
  private static final int TICK_MS = 100;
  private static final List<String> TOPICS =
      List.of(Orders.ORDERS, Orders.PAYMENTS, Orders.DEADLINES, Orders.EXPIRED);

  /** The slow group takes a while to leave, and only then it can be deleted. */
  private static final int CLEARING_MS = 20_000;

  private static final int MAX_ORDERS_AT_ONCE = 12;
  private static final List<Reader> READERS =
      List.of(
          new Reader("demo-shipping", 20, 1 << 20), new Reader("demo-newsletter", 1_000, 1_500));

  private final Console console;

  @Option(
      names = "--bootstrap-server",
      paramLabel = "HOST:PORT",
      description = "The broker to play on; localhost:9092 if left out.")
  private String server = "localhost:9092";

  @Option(
      names = "--command-config",
      paramLabel = "FILE",
      description =
          "Settings for the client. Left out, those that barnabas secure has written for that broker.")
  private @Nullable Path commandConfig;

  public DemoCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws InterruptedException {
    ClientConfig config = config();
    try (OrderlyEnd end = new OrderlyEnd(CLEARING_MS);
        Cluster cluster = new Cluster(config)) {
      List<String> topics = createTopics(cluster);
      String page =
          ConsolePage.of(cluster, BrokerAddress.parse(server).host())
              .map(address -> "; see it at " + address + " ")
              .orElse("");
      console.out().println("The shop is open" + page + ". Ctrl-C closes it.");
      console.out().flush();
      List<Thread> readers =
          READERS.stream()
              .map(reader -> reader.start(() -> new Cluster(config), end::isAskedFor))
              .toList();
      sell(cluster, topics, end);
      for (Thread reader : readers) {
        reader.join();
      }
      clear(cluster, topics);
      return 0;
    }
  }

  private ClientConfig config() {
    ClientProperties login =
        commandConfig == null
            ? new ClientProperties(OwnLogin.at(server))
            : ClientProperties.load(commandConfig);
    return ClientConfig.from(login.overriddenBy(Map.of("bootstrap.servers", server)), "demo");
  }

  private List<String> createTopics(Cluster cluster) {
    TopicAdmin admin = new TopicAdmin(cluster);
    List.of(Orders.ORDERS, Orders.PAYMENTS).forEach(it -> create(admin, it, PARTITIONS));
    try {
      admin.create(
          new NewTopic(
              Orders.DEADLINES,
              1,
              (short) -1,
              List.of(),
              Map.of("schedule.target", Orders.EXPIRED)));
    } catch (ServerErrorException e) {
      console.err().println("The shop plays without scheduled messages: " + e.getMessage());
      return List.of(Orders.ORDERS, Orders.PAYMENTS);
    }
    create(admin, Orders.EXPIRED, 1);
    return TOPICS;
  }

  private void create(TopicAdmin admin, String topic, int partitions) {
    try {
      admin.create(NewTopic.of(topic, partitions, -1));
    } catch (ServerErrorException e) {
      if (e.code() != ErrorCode.TOPIC_ALREADY_EXISTS) {
        throw e;
      }
      String login =
          commandConfig == null
              ? ""
              : " --command-config " + ShellWord.of(commandConfig.toString());
      throw new ClientException(
          ("Topic %s already exists. If another demo is running, stop it. If one was killed, delete"
                  + " its topics: kafka-topics.sh --bootstrap-server %s%s --delete --topic %s")
              .formatted(topic, server, login, String.join(",", TOPICS)));
    }
  }

  private static void sell(Cluster cluster, List<String> topics, OrderlyEnd end)
      throws InterruptedException {
    RandomGenerator random = RandomGenerator.getDefault();
    Orders orders = new Orders(random);
    try (Producer<String, String> producer =
        Producer.open(
            cluster, new ClientProperties(Map.of()), Serializer.string(), Serializer.string())) {
      while (!end.isAskedFor()) {
        for (ProducerRecord<String, String> record :
            orders.next(1 + random.nextInt(MAX_ORDERS_AT_ONCE))) {
          if (topics.contains(record.topic())) {
            Sent _ = producer.send(record);
          }
        }
        Thread.sleep(TICK_MS);
      }
    }
  }

  /** Deletes all that was made, as far as it is still there. */
  private static void clear(Cluster cluster, List<String> topics) {
    for (Reader reader : READERS) {
      try {
        new GroupAdmin(cluster).delete(reader.group());
      } catch (ClientException e) {
        System.err.println(reader.group() + " stays: " + e.getMessage());
      }
    }
    new TopicAdmin(cluster).delete(topics);
  }
}
