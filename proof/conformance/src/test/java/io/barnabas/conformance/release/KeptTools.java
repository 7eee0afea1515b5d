package io.barnabas.conformance.release;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.cli.Console;
import io.barnabas.cli.Tool;
import io.barnabas.cli.mirrors.ClusterMirrorsCommand;
import io.barnabas.conformance.broker.Command;
import io.barnabas.conformance.broker.Make;
import io.barnabas.conformance.broker.Tools;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Runs the tools of one release, with arguments that are separated by spaces. */
record KeptTools(Make make) {
  Command barnabas(String arguments) {
    return inNewJvm("io.barnabas.cli.front.BarnabasCommand", arguments);
  }

  /** Tests poll this tool, so the current one runs in their JVM. */
  Command mirrors(String arguments) {
    if (make instanceof PreviousRelease) {
      return inNewJvm("io.barnabas.cli.mirrors.ClusterMirrorsCommand", arguments);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    var console =
        new Console(
            InputStream.nullInputStream(),
            new PrintStream(out, true, UTF_8),
            new PrintStream(err, true, UTF_8));
    int exitCode = Tool.run(ClusterMirrorsCommand::new, console, arguments.split(" "));
    return new Command(exitCode, out.toString(UTF_8), err.toString(UTF_8));
  }

  private Command inNewJvm(String mainClass, String arguments) {
    List<String> words = List.of(arguments.split(" "));
    try {
      return make instanceof PreviousRelease release
          ? release.tool(mainClass, words)
          : Tools.ofBarnabas(mainClass, words);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
