package io.barnabas.conformance.archive;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.barnabas.conformance.broker.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A Command Prompt under Wine, in a box.
 *
 * @param folder the current folder
 * @param locale decides on the system's code page
 */
record Wine(Box box, Path folder, String locale) {
  /** The newest JDK for Windows that conda-forge is known to have. */
  static final int JAVA = 24;

  static final String CHINESE = "zh_CN.UTF-8";
  static final String WESTERN = "C.UTF-8";

  private static final String JDK = "openjdk=24.0.2";
  private static final String JAVA_HOME = "C:\\Program Files (x86)\\jdk";

  private static final String VARIABLES =
      """
      export XDG_RUNTIME_DIR=/run
      export WINEPREFIX=/data/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml=;winemenubuilder.exe=d'
      """;

  /**
   * Starts a box with Wine and the JDK, which can read {@code shared}. The caller closes the box.
   */
  static Wine start(Path folder, Path shared) throws IOException {
    Path jdk = installJdk();
    Box box = Box.start(folder, jdk, shared);
    try {
      box.output(
          VARIABLES
              + """
              cp -r /usr/lib/locale/C.utf8 /usr/lib/locale/zh_CN.utf8
              mkdir /data/wine; wineserver -p; wineboot -i > /dev/null 2>&1
              ln -s '%s' '/data/wine/drive_c/Program Files (x86)/jdk'
              """
                  .formatted(jdk));
    } catch (AssertionError e) {
      box.close();
      throw e;
    }
    return new Wine(box, box.data().resolve("wine/drive_c"), WESTERN);
  }

  private static Path installJdk() throws IOException {
    assumeTrue(
        Command.run("", List.of("sh", "-c", "command -v micromamba")).exitCode() == 0,
        "needs micromamba");
    Path folder = Files.createDirectories(Path.of("target", "windows-jdk").toAbsolutePath());
    Job.begin(
            folder,
            """
            set -e; jdk=%s
            [ -e $jdk ] || micromamba create -y -q -p "$PWD/env" --platform win-64 --override-channels -c conda-forge --no-deps $jdk
            touch $jdk
            """
                .formatted(JDK))
        .awaitExit(0);
    return folder.resolve("env/Library/lib/jvm").toRealPath();
  }

  Wine in(Path other) {
    return new Wine(box, other, locale);
  }

  Wine with(String otherLocale) {
    return new Wine(box, folder, otherLocale);
  }

  /** Types ASCII lines, and does not wait. Only the last line may name a batch file. */
  Job begin(String lines) {
    return box.begin(shell() + "exec wine cmd /c '" + batchFile(lines) + "' < /dev/null");
  }

  /** Types lines that have to succeed, and returns their output and errors. */
  String output(String lines) {
    String output = begin(lines).awaitExit(0).replace("\r", "");
    // Every JVM warns of a call that Wine lacks.
    return output.replaceAll("(?d).*process group affinity.*\n", "");
  }

  /** Types lines into a terminal, which gets the keys of {@link #press} and closes at Enter. */
  Job beginInTerminal(String lines) {
    return box.begin(
        shell()
            + """
            rm -f /data/keys; mkfifo /data/keys
            exec script -qfec "stty cols 400 rows 50; trap : INT; wine cmd /c '%s'; read -r line" /dev/null 0<> /data/keys
            """
                .formatted(batchFile(lines)));
  }

  /** Takes the keys as a format of printf. */
  void press(String keys) {
    box.output("printf '" + keys + "' > /data/keys");
  }

  /** Runs lines of Bash in the current folder. */
  String bash(String lines) {
    return box.output(shell() + lines);
  }

  /** The file of each handle that a Windows program holds below the current folder. */
  List<String> openFiles() {
    return bash("find /proc/$(pgrep wineserver)/fd -lname \"$PWD/*\" -printf '%l\\n' 2> /dev/null || :")
        .lines()
        .toList();
  }

  private String shell() {
    return VARIABLES
        + "export LC_ALL=%s; cd -P '/data/%s'\n".formatted(locale, box.data().relativize(folder));
  }

  private String batchFile(String lines) {
    String text = "@echo off\nset \"JAVA_HOME=" + JAVA_HOME + "\"\n" + lines + "\n";
    try {
      Path file = Files.createTempFile(box.data().resolve("wine/drive_c"), "typed", ".bat");
      return "C:/" + Files.writeString(file, text.replace("\n", "\r\n")).getFileName();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
