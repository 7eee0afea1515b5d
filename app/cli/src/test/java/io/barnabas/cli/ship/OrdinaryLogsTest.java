package io.barnabas.cli.ship;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ships realistic application logs, simulating repeated runs of {@code ship --once}. */
class OrdinaryLogsTest {
  @TempDir Path folder;
  private Optional<Positions> saved = Optional.empty();
  private final List<String> warnings = new ArrayList<>();
  private boolean numberedRotation;
  private long nowMs = 1_000;

  private void append(String name, String text) throws IOException {
    append(name, text.getBytes(UTF_8));
  }

  private void append(String name, byte[] bytes) throws IOException {
    Path file =
        Files.write(
            folder.resolve(name), bytes, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    Files.setLastModifiedTime(file, FileTime.fromMillis(++nowMs));
  }

  private void rotateTo(String name) throws IOException {
    Files.move(folder.resolve("worker.log"), folder.resolve(name));
  }

  private List<String> ship() throws IOException {
    Path file = folder.resolve("worker.log");
    List<String> shipped = new ArrayList<>();
    try (FollowedLog log =
        new FollowedLog(
            file,
            Set.of(file),
            saved,
            new FollowedLog.Options(0, true, numberedRotation, List.of()),
            warnings::add)) {
      FollowedLog.Batch lines;
      do {
        lines = log.next(LineFile.READ_BYTES);
        lines.lines().forEach(line -> shipped.add(UTF_8.decode(line).toString()));
        saved = Optional.of(lines.next());
      } while (!lines.lines().isEmpty());
    }
    return shipped;
  }

  static Stream<Arguments> formats() {
    return Stream.of("UTF-8", "UTF-16LE", "UTF-16BE", "UTF-32LE")
        .flatMap(name -> Stream.of("\n", "\r\n", "\r").map(ending -> Arguments.of(name, ending)));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void every_line_comes_whole_and_once_in_any_encoding(Charset charset, String ending)
      throws IOException {
    append("worker.log", String.join(ending, "\uFEFFone", "", "上不 😀").getBytes(charset));
    assertThat(ship()).containsExactly("one", "", "上不 😀");
    for (char late : ending.toCharArray()) {
      append("worker.log", String.valueOf(late).getBytes(charset));
      assertThat(ship()).isEmpty();
    }
    append("worker.log", ("four" + ending).getBytes(charset));
    assertThat(ship()).containsExactly("four");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16"})
  void a_huge_line_is_cut_between_characters(Charset charset) throws IOException {
    String line = "x" + "😀".repeat(300_000);
    append("worker.log", line.getBytes(charset));
    assertThat(String.join("", ship()).equals(line)).isTrue();
  }

  @Test
  void utf16_without_a_mark_is_refused_and_the_zeros_of_a_truncated_log_are_skipped()
      throws IOException {
    append("worker.log", "one\n".getBytes(UTF_16LE));
    assertThatThrownBy(this::ship)
        .hasMessageContainingAll("worker.log", "without a byte order mark");

    Files.writeString(folder.resolve("worker.log"), "\0\0\0\0\0one\n");
    assertThat(ship()).containsExactly("one");
  }

  @Test
  void a_progress_bar_stays_one_line() throws IOException {
    append("worker.log", "start\n1%\r2%\n");
    assertThat(ship()).containsExactly("start", "1%\r2%");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "worker-2.log",
        "worker_17.log",
        "worker-8081.log",
        "worker-4194303.log",
        "worker.2.log",
        "worker-2-2026-12-24.log",
        "worker-10.0.0.2.log"
      })
  void another_log_is_left_alone_when_this_one_rotates(String other) throws IOException {
    append("worker.log", "started\n");
    ship();
    append("worker.log", "before\n");
    rotateTo("worker.log.1");
    append(other, "started\nforeign\n");
    append("worker.log", "after\n");
    assertThat(ship()).containsExactly("before", "after");
    assertThat(warnings).singleElement().asString().contains(other, "--numbered-rotation");
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(UTF_8));
    }
    return bytes.toByteArray();
  }

  @Test
  void another_log_is_left_alone_when_it_is_compressed() throws IOException {
    append("worker.log", "started\n");
    ship();
    rotateTo("worker.log.1");
    append("worker-2.log.gz", gzip("foreign\n"));
    append("worker.log", "after\n");
    assertThat(ship()).containsExactly("after");
  }

  @Test
  void a_log_that_rotates_to_numbered_archives_is_followed() throws IOException {
    append("worker.log.1", "long ago\n");
    append("worker.log", "started\n");
    ship();
    append("worker-1.log.gz", gzip("started\none\n"));
    append("worker-2.log.gz", gzip("two\n"));
    Files.delete(folder.resolve("worker.log"));
    append("worker.log", "live\n");
    assertThat(ship()).containsExactly("one", "two", "live");
  }

  @Test
  void a_numbered_file_that_was_never_seen_waits_for_the_user_to_vouch() throws IOException {
    append("worker.log", "started\n");
    ship();
    for (int i = 1; i <= 3; i++) {
      append("worker.log", "file " + i + "\n");
      rotateTo("worker-" + i + ".log");
    }
    append("worker.log", "live\n");
    assertThat(ship()).containsExactly("file 1", "live");
    assertThat(warnings).hasSize(2).allMatch(it -> it.contains("--numbered-rotation"));
    numberedRotation = true;
    assertThat(ship()).containsExactly("file 2", "file 3");
  }

  @Test
  void the_user_can_vouch_for_numbered_files() throws IOException {
    numberedRotation = true;
    append("worker.log", "");
    ship();
    append("worker.log", "unseen\n");
    rotateTo("worker-1.log");
    append("worker.log", "live\n");
    assertThat(ship()).containsExactly("unseen", "live");
  }

  @Test
  void a_log_that_was_zipped_meanwhile_is_followed() throws IOException {
    append("worker.log", "started\n");
    ship();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      out.putNextEntry(new ZipEntry("worker.2026-12-24.log"));
      out.write("started\nzipped\n".getBytes(UTF_8));
    }
    append("worker.2026-12-24.log.zip", bytes.toByteArray());
    Files.delete(folder.resolve("worker.log"));
    append("worker.log", "live\n");
    assertThat(ship()).containsExactly("zipped", "live");
  }

  @Test
  void an_archive_that_cannot_be_read_stops_the_shipper_until_it_is_unpacked() throws IOException {
    append("worker.log.2.7z", "old");
    append("worker.log", "started\n");
    ship();
    append("worker.log.1.7z", "new");
    Files.writeString(folder.resolve("worker.log"), "live\n");
    assertThatThrownBy(this::ship).hasMessageContainingAll("worker.log.1.7z", "Unpack it");
    append("worker.log.1", "started\npacked\n");
    assertThat(ship()).containsExactly("packed", "live");
  }

  @Test
  void files_that_all_have_the_same_lines_are_each_shipped() throws IOException {
    append("worker.log", "starting\nloading\ncrashed\n");
    ship();
    for (int i = 1; i <= 2; i++) {
      rotateTo("worker.log." + i);
      append("worker.log", "starting\nloading\ncrashed\n");
    }
    assertThat(ship()).hasSize(6);
  }

  @Test
  void a_copy_of_mostly_equal_lines_is_not_shipped() throws IOException {
    for (int i = 1; i <= 4; i++) {
      append("worker.log", "line " + i + "\n" + "ok\n".repeat(5));
      assertThat(ship()).hasSize(6);
      append("worker.log." + i, Files.readString(folder.resolve("worker.log")));
    }
    assertThat(ship()).isEmpty();
  }
}
