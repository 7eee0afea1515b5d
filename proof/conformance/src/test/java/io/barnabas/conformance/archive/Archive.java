package io.barnabas.conformance.archive;

import io.barnabas.conformance.broker.Command;
import io.barnabas.property.ProcessLogs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Runs the scripts of an archive that was unpacked. They see no environment but what is given here,
 * and a path with the few programs that they need. Java is not among them.
 *
 * @param home the folder that came out of the archive
 * @param environment variables as {@code name=value}
 * @param user what is put before a command to run it as another user; empty for this one
 */
record Archive(Path home, List<String> environment, List<String> user) {
  private static final Path CHECKOUT = Path.of("..", "..").toAbsolutePath().normalize();
  private static final List<String> PROGRAMS = List.of("sh", "dirname", "readlink", "tr", "mkdir");

  /** With nothing built before, it builds and rehearses. */
  private static final long MAKE_MINUTES = 5;

  /** Making them takes a while, so classes of tests share them. */
  private static List<Path> made = List.of();

  /** Makes the archive of this checkout, and the Debian package where there is dpkg. */
  static synchronized List<Path> made() throws IOException, InterruptedException {
    if (made.isEmpty()) {
      made = make();
    }
    return made;
  }

  private static List<Path> make() throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(List.of(CHECKOUT.resolve("build/archive/make").toString()));
    if (Files.isExecutable(Path.of("/usr/bin/dpkg-deb"))) {
      command.add("--deb");
    }
    Process make =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      if (!make.waitFor(MAKE_MINUTES, TimeUnit.MINUTES) || make.exitValue() != 0) {
        throw new IOException("The archive was not made");
      }
      return make.inputReader().lines().map(CHECKOUT::resolve).toList();
    } finally {
      make.destroyForcibly();
    }
  }

  /** The checkout, whose scripts are the same. */
  static Archive checkout() {
    ProcessLogs.watch(CHECKOUT.resolve("logs/server.log"));
    return new Archive(CHECKOUT, List.of("PATH=" + System.getenv("PATH")), List.of());
  }

  /** Unpacks an archive into an empty folder, as far as it goes. */
  static Archive unpack(Path file, Path folder) throws IOException {
    Command.run("", List.of("tar", "-zxf", file.toString(), "-C", folder.toString()));
    try (var unpacked = Files.list(folder)) {
      return in(unpacked.findFirst().orElseThrow(), folder);
    }
  }

  /**
   * What was unpacked already.
   *
   * @param folder for the path
   */
  static Archive in(Path home, Path folder) throws IOException {
    return new Archive(home, List.of("PATH=" + pathWithoutJava(folder)), List.of());
  }

  private static Path pathWithoutJava(Path folder) throws IOException {
    Path path = Files.createDirectory(folder.resolve("path"));
    for (String program : PROGRAMS) {
      Files.copy(
          Path.of("/bin", program), path.resolve(program), StandardCopyOption.COPY_ATTRIBUTES);
    }
    return path;
  }

  /** The same, called by another name of its folder. */
  Archive at(Path link) {
    return new Archive(link, environment, user);
  }

  Archive with(String variable) {
    List<String> more = new ArrayList<>(environment);
    more.add(variable);
    return new Archive(home, more, user);
  }

  /** The same, used by somebody who may write nowhere but where all may. */
  Archive asNobody() {
    boolean isRoot = System.getProperty("user.name").equals("root");
    return new Archive(
        home,
        environment,
        isRoot
            ? List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
            : List.of());
  }

  /** Runs a script of its bin folder to its end. */
  Command run(String input, String script, String... arguments) throws IOException {
    return Command.run(input, command(script, arguments));
  }

  /** Starts a script and waits for nothing; its errors are in its output. */
  Process start(String script, String... arguments) throws IOException {
    return new ProcessBuilder(command(script, arguments)).redirectErrorStream(true).start();
  }

  private List<String> command(String script, String... arguments) {
    List<String> command = new ArrayList<>(user);
    command.addAll(List.of("env", "-i"));
    command.addAll(environment);
    command.add(home.resolve("bin").resolve(script).toString());
    command.addAll(List.of(arguments));
    return command;
  }
}
