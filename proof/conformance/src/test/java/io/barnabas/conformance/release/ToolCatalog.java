package io.barnabas.conformance.release;

import io.barnabas.cli.Console;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Finds the scripts in bin, and the commands and options behind them. */
final class ToolCatalog {
  private static final Path BIN = Path.of("..", "..", "bin");
  private static final Pattern OWN = Pattern.compile("launch\\w* (io\\.barnabas[\\w.]+) \"\\$@\"");

  private ToolCatalog() {}

  /** The text of each script, by its name. */
  static Map<String, String> scripts() throws IOException {
    Map<String, String> scripts = new TreeMap<>();
    try (var files = Files.newDirectoryStream(BIN, "{*.sh,barnabas}")) {
      for (Path file : files) {
        scripts.put(file.getFileName().toString(), Files.readString(file));
      }
    }
    return scripts;
  }

  /** Returns our commands and subcommands, keyed by their name on the command line. */
  static Map<String, CommandSpec> commands() throws IOException, ReflectiveOperationException {
    Map<String, CommandSpec> commands = new TreeMap<>();
    for (var script : scripts().entrySet()) {
      Matcher own = OWN.matcher(script.getValue());
      if (own.find()) {
        add(script.getKey(), create(Class.forName(own.group(1))), commands);
      }
    }
    return commands;
  }

  /** One line for each script, command and option; an option that needs a value ends in "=". */
  static Set<String> options() throws IOException, ReflectiveOperationException {
    Set<String> lines = new TreeSet<>(scripts().keySet());
    commands()
        .forEach(
            (command, spec) -> {
              lines.add(command);
              spec.optionsMap()
                  .forEach(
                      (name, option) ->
                          lines.add(command + " " + name + (option.arity().min() > 0 ? "=" : "")));
            });
    return lines;
  }

  private static void add(String name, CommandLine line, Map<String, CommandSpec> commands) {
    commands.put(name, line.getCommandSpec());
    line.getSubcommands().forEach((word, inner) -> add(name + " " + word, inner, commands));
  }

  private static CommandLine create(Class<?> tool) throws ReflectiveOperationException {
    Console console = new Console(InputStream.nullInputStream(), System.out, System.err);
    try {
      Method factory = tool.getDeclaredMethod("create", Console.class);
      factory.setAccessible(true);
      return (CommandLine) factory.invoke(null, console);
    } catch (NoSuchMethodException withoutSubcommands) {
      Constructor<?> constructor = tool.getDeclaredConstructor(Console.class);
      constructor.setAccessible(true);
      return new CommandLine(constructor.newInstance(console));
    }
  }
}
