package io.barnabas.cli.eagle;

import io.barnabas.cli.Tool;
import io.barnabas.cli.UsageException;
import io.barnabas.cli.ZooKeeperOption;
import io.barnabas.client.ClientException;
import io.barnabas.client.ClientProperties;
import io.barnabas.console.Console;
import io.barnabas.console.ConsoleConfig;
import io.barnabas.console.remote.ClusterAddress;
import io.barnabas.http.Site;
import java.io.IOException;
import java.io.PrintStream;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The process behind bin/ke.sh. */
@Command(name = "ke.sh", description = "Run the web console without a broker.")
public final class ConsoleCommand implements Callable<Integer> {
  private final PrintStream out;

  @Parameters(paramLabel = "FILE", description = "A system-config.properties.")
  private Path file = Path.of("");

  private ConsoleCommand(PrintStream out) {
    this.out = out;
  }

  /** Runs until the process is told to stop. */
  public static void main(String[] arguments) {
    Tool.main(streams -> new ConsoleCommand(streams.out()), arguments);
  }

  @Override
  public Integer call() throws InterruptedException {
    EagleSettings settings = new EagleSettings(ClientProperties.load(file));
    List<ClusterAddress> clusters = settings.clusters(ConsoleCommand::brokersAt);
    Console console =
        start(
            settings
                .console(Path.of(System.getProperty("barnabas.home", ".")))
                .withConnect(settings.connect(clusters))
                .withRegistries(settings.registries(clusters)),
            settings.site(),
            clusters);
    Runtime.getRuntime().addShutdownHook(new Thread(console::close));
    if (!settings.unused().isEmpty()) {
      out.println("These settings have no effect: " + String.join(", ", settings.unused()));
    }
    settings.notes().forEach(out::println);
    out.println("The console is at " + console.url());
    out.flush();
    Thread.currentThread().join();
    return 0;
  }

  private Console start(ConsoleConfig config, Site site, List<ClusterAddress> clusters) {
    try {
      Files.createDirectories(config.logDirs().getFirst());
      return Console.startAlone(config, site, clusters);
    } catch (BindException e) {
      throw new ClientException(
          "%s:%d can't be had. If a broker runs here, its console is there already; or set efak.webui.port in %s"
              .formatted(config.host(), config.port(), file),
          e);
    } catch (IOException e) {
      throw new ClientException(
          "%s; look at efak.webui.host and efak.data.dir in %s".formatted(e, file), e);
    }
  }

  private static String brokersAt(String zooKeeper) {
    try {
      return ZooKeeperOption.brokersAt(zooKeeper);
    } catch (UsageException e) {
      throw new ClientException(
          "no broker is found through ZooKeeper at "
              + zooKeeper
              + "; check its chroot, or set <cluster>.bootstrap.servers",
          e);
    }
  }
}
