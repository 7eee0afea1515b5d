package io.barnabas.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.client.ClientException;
import io.barnabas.security.proxy.Proxies;
import io.barnabas.security.tls.InvalidTlsException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Runs a command as a tool: parses its options, and turns what goes wrong into a line. */
public final class Tool {
  private static final int FAILED = 1;
  private static final int USAGE_COLUMNS = 100;

  private Tool() {}

  /** Runs the command in this process and ends the process with its exit code. */
  public static void main(ToolFactory factory, String[] arguments) {
    // Other programs parse our numbers, so they must not follow the machine's locale.
    Locale.setDefault(Locale.Category.FORMAT, Locale.ROOT);
    Proxies.allowLoginForTunnels();
    Console console = Console.ofProcess();
    int exitCode = run(factory, console, arguments);
    console.out().flush();
    System.exit(exitCode);
  }

  /**
   * Runs the command.
   *
   * @return 0 if it did what it was asked; else 1, with a message on the error stream
   */
  public static int run(ToolFactory factory, Console console, String... arguments) {
    CommandLine line =
        commandLine(factory.create(console))
            .setAbbreviatedOptionsAllowed(true)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setUsageHelpWidth(USAGE_COLUMNS)
            .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
            .setOut(new PrintWriter(console.out(), true, UTF_8))
            .setErr(new PrintWriter(console.err(), true, UTF_8))
            .setExecutionStrategy(
                parsed -> {
                  ClientHints.warnOfMisspellings(console, parsed);
                  return new CommandLine.RunLast().execute(parsed);
                })
            .setParameterExceptionHandler((e, _) -> usageError(console, e.getCommandLine(), e))
            .setExecutionExceptionHandler((e, command, _) -> failure(console, command, e));
    addStandardOptions(line);
    try {
      return line.execute(spelledOut(ZooKeeperOption.replaced(List.of(arguments))));
    } catch (UsageException e) {
      return usageError(console, line, e);
    } catch (OutOfMemoryError e) {
      console
          .err()
          .printf(
              "%s: out of memory with a heap of %d MB (%s). Give it more with KAFKA_HEAP_OPTS=-Xmx...%n",
              line.getCommandName(), Runtime.getRuntime().maxMemory() >> 20, e.getMessage());
      return FAILED;
    }
  }

  /** As declared options, these would have picocli refuse every value that starts like them. */
  private static String[] spelledOut(List<String> arguments) {
    return arguments.equals(List.of("-v"))
        ? new String[] {"--version"}
        : arguments.stream().map(it -> it.equals("-h") ? "--help" : it).toArray(String[]::new);
  }

  private static void addStandardOptions(CommandLine line) {
    line.addMixin("standard", new StandardOptions());
    line.getCommandSpec().versionProvider(new ToolVersion());
    line.getSubcommands().values().forEach(Tool::addStandardOptions);
  }

  private static CommandLine commandLine(Object command) {
    return command instanceof CommandLine prepared ? prepared : new CommandLine(command);
  }

  /** Makes what reads and prints on a console: a command, or a command line with subcommands. */
  @FunctionalInterface
  public interface ToolFactory {
    Object create(Console console);
  }

  @SuppressWarnings("ReferenceEquality")
  private static int failure(Console console, CommandLine command, Exception e) throws Exception {
    String home = System.getProperty("barnabas.home");
    return switch (e) {
      case NeedsKafkaException needs when home != null && console.in() == System.in -> {
        console.err().println("Running Apache Kafka's own program: " + needs.getMessage());
        yield needs.handOver(Path.of(home), command.getParseResult().originalArgs());
      }
      case UsageException usage -> usageError(console, command, usage);
      case ClientException failed -> {
        console
            .err()
            .println(
                command.getCommandSpec().qualifiedName()
                    + ": "
                    + ClientHints.messageOf(
                        failed, command.getCommandSpec().root().commandLine().getParseResult()));
        yield FAILED;
      }
      case InvalidTlsException invalid ->
          failure(console, command, new ClientException(String.valueOf(invalid.getMessage())));
      default -> throw e;
    };
  }

  private static int usageError(Console console, CommandLine command, Exception e) {
    String name = command.getCommandSpec().qualifiedName();
    console
        .err()
        .println(
            name
                + ": "
                + (e instanceof CommandLine.ParameterException bad
                    ? ArgumentHints.explain(bad)
                    : e.getMessage()));
    ParseResult parsed = command.getParseResult();
    if (parsed != null && parsed.originalArgs().isEmpty()) {
      // Guides call a tool without arguments to see its options.
      command.usage(command.getErr());
    } else {
      console.err().println("Try '" + name + " --help'.");
    }
    return FAILED;
  }
}
