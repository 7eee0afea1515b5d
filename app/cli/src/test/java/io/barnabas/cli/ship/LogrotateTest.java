package io.barnabas.cli.ship;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows a log that the real logrotate rotates, while it runs and between its runs. */
@Tag("slow")
class LogrotateTest {
  @TempDir Path folder;

  private final List<String> written = new ArrayList<>();
  private final List<String> shipped = new ArrayList<>();
  private final List<String> warnings = new ArrayList<>();
  private Optional<Positions> saved = Optional.empty();

  static Stream<Arguments> modes() {
    return Stream.of(
            "create",
            "nocreate",
            "create;compress",
            "create;compress;delaycompress",
            "create;compress;compresscmd /usr/bin/xz",
            "create;compress;compresscmd /usr/bin/bzip2",
            "create;dateext;dateformat -%s",
            "create;olddir old;createolddir",
            "create;addextension .log",
            "create;addextension .old",
            "copy",
            "copy;compress",
            "copytruncate",
            "copytruncate;compress",
            "renamecopy")
        .flatMap(mode -> Stream.of(Arguments.of(mode, true), Arguments.of(mode, false)));
  }

  @ParameterizedTest
  @MethodSource("modes")
  void each_line_comes_once(String mode, boolean isRunning) throws Exception {
    Path file = folder.resolve("app.log");
    boolean keepsFile = mode.startsWith("copy");
    // This writer does not append, so copytruncate leaves zeros.
    OutputStream writer = new FileOutputStream(file.toFile());
    FollowedLog log = follow(file, mode);
    for (int round = 0; round < 4; round++) {
      write(writer);
      if (isRunning || round == 0) {
        ship(log);
      }
      write(writer);
      rotate(file, mode, round);
      if (!keepsFile) {
        writer.close();
        writer = new FileOutputStream(file.toFile());
      }
    }
    write(writer);
    writer.close();
    if (!isRunning) {
      log.close();
      log = follow(file, mode);
    }
    ship(log);
    log.close();

    assertThat(shipped).isEqualTo(written);
    assertThat(warnings).isEmpty();
  }

  private FollowedLog follow(Path file, String mode) throws IOException {
    var options =
        new FollowedLog.Options(
            1, false, mode.contains("addextension .log"), List.of(folder.resolve("old")));
    return new FollowedLog(file, Set.of(file), saved, options, warnings::add);
  }

  private void write(OutputStream writer) throws IOException {
    for (int i = 0; i < 30; i++) {
      written.add("this is the line with the number " + written.size());
      writer.write((written.getLast() + "\n").getBytes(UTF_8));
    }
  }

  private void ship(FollowedLog log) throws IOException {
    for (int idle = 0; idle < 3; ) {
      FollowedLog.Batch batch = log.next(1_000);
      batch.lines().forEach(line -> shipped.add(UTF_8.decode(line).toString()));
      saved = Optional.of(batch.next());
      idle = batch.lines().isEmpty() ? idle + 1 : 0;
    }
  }

  private void rotate(Path file, String mode, int round) throws Exception {
    // Two rotations within a second would get the same date.
    String directives = mode.replace(";", "\n").replace("-%s", "-2026120" + round);
    Path config =
        Files.writeString(
            folder.resolve("rules"), "%s {\nrotate 9\n%s\n}\n".formatted(file, directives));
    Process logrotate =
        new ProcessBuilder(
                "/usr/sbin/logrotate",
                "-f",
                "-s",
                folder.resolve("state").toString(),
                config.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(logrotate.getInputStream().readAllBytes(), UTF_8);
    assertThat(logrotate.waitFor()).as(output).isZero();
  }
}
