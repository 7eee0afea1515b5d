package io.barnabas.cli.quorum;

import static io.barnabas.cli.OptionChecks.refuse;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.client.ClientException;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.message.UnregisterBrokerRequest;
import io.barnabas.protocol.message.UnregisterBrokerResponse;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command behind kafka-cluster.sh. */
@Command(
    name = "kafka-cluster.sh",
    sortOptions = false,
    customSynopsis = "kafka-cluster.sh ACTION --bootstrap-server HOST:PORT [OPTION]...",
    description =
        "Shows a cluster's id, nodes and API versions, and forgets nodes that were removed permanently.",
    footer = {"", "Example:", "  kafka-cluster.sh cluster-id --bootstrap-server localhost:9092"})
public final class KafkaClusterCommand implements Callable<Integer> {

  private KafkaClusterCommand() {}

  /** The command with its actions. */
  public static CommandLine create(Console console) {
    return new CommandLine(new KafkaClusterCommand())
        .addSubcommand(new ClusterId(console))
        .addSubcommand(new ListEndpoints(console))
        .addSubcommand(new ApiVersions(console))
        .addSubcommand(new Unregister(console))
        .addSubcommand(new UnregisterController(console));
  }

  /** Runs the tool. */
  public static void main(String[] arguments) {
    Tool.main(KafkaClusterCommand::create, arguments);
  }

  @Override
  public Integer call() {
    throw new UsageException(
        "say what to do: cluster-id, list-endpoints, api-versions, unregister or unregister-controller");
  }

  /** Has the options that say how to reach the cluster. */
  private abstract static class Action implements Runnable {
    @Mixin final NodeConnection connection = new NodeConnection();

    @Option(
        names = {"--command-config", "--config", "-c"},
        paramLabel = "FILE",
        description = "A properties file with settings for the client.")
    @Nullable Path config;
  }

  @Command(name = "cluster-id", description = "Tell the cluster's id.")
  private static final class ClusterId extends Action {
    private final Console console;

    ClusterId(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      console.out().println("Cluster ID: " + connection.clusterId(config));
    }
  }

  @Command(name = "list-endpoints", description = "List the brokers, or the controllers.")
  private static final class ListEndpoints extends Action {
    private final Console console;

    @Option(names = "--include-fenced-brokers", description = "Also list those that are down.")
    private boolean withFenced;

    ListEndpoints(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      boolean ofControllers = connection.isOfControllers();
      refuse(withFenced && ofControllers, "--include-fenced-brokers needs --bootstrap-server");
      console.out().print(EndpointViews.table(connection.nodes(withFenced, config), ofControllers));
    }
  }

  @Command(name = "api-versions", description = "Show the API versions that each node serves.")
  private static final class ApiVersions extends Action {
    private final Console console;

    ApiVersions(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      connection
          .nodes(false, config)
          .forEach(
              it -> console.out().println(EndpointViews.name(it) + " -> " + apis(it.brokerId())));
    }

    private String apis(int nodeId) {
      try {
        return EndpointViews.apis(connection.apiVersions(nodeId, config));
      } catch (ClientException e) {
        return "ERROR: " + e.getMessage();
      }
    }
  }

  @Command(
      name = "unregister-controller",
      description = "Forget a controller that will not come back.")
  private static final class UnregisterController extends Action {
    private final Console console;

    @Option(
        names = {"--id", "-i"},
        paramLabel = "ID",
        required = true,
        description = "The controller's id. Required.")
    private int controller;

    UnregisterController(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      connection.unregisterController(controller, config);
      console.out().println("Controller " + controller + " is no longer registered.");
    }
  }

  @Command(name = "unregister", description = "Forget a broker that will not come back.")
  private static final class Unregister extends Action {
    private final Console console;

    @Option(
        names = {"--id", "-i"},
        paramLabel = "ID",
        required = true,
        description = "The broker's id. Required.")
    private int broker;

    Unregister(Console console) {
      this.console = console;
    }

    @Override
    public void run() {
      UnregisterBrokerResponse answer =
          connection.ask(
              new UnregisterBrokerRequest().brokerId(broker),
              UnregisterBrokerResponse.class,
              it -> it.errorCode() != ErrorCode.NOT_CONTROLLER.code(),
              config);
      ServerErrorException.check(answer.errorCode(), answer.errorMessage());
      console.out().println("Broker " + broker + " is no longer registered.");
    }
  }
}
