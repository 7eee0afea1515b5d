package io.barnabas.registry.store;

import static io.barnabas.registry.RegistryNode.DEFAULTS;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.barnabas.registry.RegistryNode;
import io.barnabas.registry.store.SchemaRecord.Kind;
import io.barnabas.registry.store.SchemaRecord.Setting;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Measures work as the bytes that the calling thread allocates, which parsing and copying do. */
@Tag("slow")
class LongHistoryTest {
  private static final int LONG = 2_000;
  private static final int SHORT = 20;

  private static RegistryNode node;
  private static SchemaLog log;

  private static final ParsedSchemas SCHEMAS = new ParsedSchemas(DEFAULTS);
  private final Registrations registrations = new Registrations(log, SCHEMAS);
  private final Deletions deletions = new Deletions(log);

  enum Format {
    CANONICAL_AVRO,
    SPACED_AVRO,
    AVRO_DEFAULTS,
    AVRO_WITH_REFERENCE,
    JSON,
    PROTOBUF;

    /** All texts of a format have the same length, and are compatible with each other. */
    SchemaText text(int number) {
      String field =
          "{'type':'record','name':'R','fields':[{'name':'f%d','type':%s,'default':%s}]}";
      int n = 100_000 + number;
      return switch (this) {
        case CANONICAL_AVRO -> avro(field.formatted(n, "'int'", 0));
        case SPACED_AVRO -> avro(" " + field.formatted(n, "'int'", 0));
        case AVRO_DEFAULTS -> avro(field.formatted(0, "'int'", n));
        case AVRO_WITH_REFERENCE ->
            avro(
                " " + field.formatted(0, "['null','Base']", null),
                new SchemaReference("Base", "base", number));
        case JSON -> new SchemaText(SchemaType.JSON, "{\"title\":\"" + n + "\"}", List.of());
        case PROTOBUF ->
            new SchemaText(
                SchemaType.PROTOBUF,
                "syntax = \"proto3\"; message M { int32 f" + n + " = 1; }",
                List.of());
      };
    }
  }

  private static SchemaText avro(String text, SchemaReference... references) {
    return new SchemaText(SchemaType.AVRO, text.replace('\'', '"'), List.of(references));
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of());
    log = new SchemaLog(node.cluster(), DEFAULTS, DEFAULTS.ownMemory(), _ -> 0, () -> 0, () -> 0);
    fill(
        LONG + SHORT,
        "base",
        it -> avro("{'type':'record','name':'Base','doc':'" + it + "','fields':[]}"),
        false);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /** Writes versions 1 to {@code count} as registrations or imports would, in few batches. */
  private static void fill(
      int count, String subject, IntFunction<SchemaText> texts, boolean imports) {
    for (int from = 0; from < count; from += 500) {
      int[] numbers = IntStream.rangeClosed(from + 1, Math.min(count, from + 500)).toArray();
      log.write(
          state ->
              new Change<>(
                  IntStream.of(numbers)
                      .<SchemaRecord>mapToObj(
                          it -> {
                            int id = state.highestId() + it;
                            var sent =
                                new Submission(
                                    texts.apply(it), null, null, imports ? id : 0, 0, false, false);
                            return new Candidate(SCHEMAS, state, subject, sent).stored(it, id);
                          })
                      .toList(),
                  true));
    }
  }

  /** The least of several rounds, because a round may load classes, fill a cache, or retry. */
  private static long bytesOfARound(IntFunction<Runnable> rounds) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long least = Long.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      Runnable round = rounds.apply(i);
      long before = threads.getCurrentThreadAllocatedBytes();
      round.run();
      least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
    }
    return least;
  }

  @ParameterizedTest
  @CsvSource({
    "CANONICAL_AVRO, BACKWARD, false, false",
    "SPACED_AVRO, FORWARD, false, false",
    "SPACED_AVRO, BACKWARD, true, true",
    "AVRO_DEFAULTS, FULL, true, false",
    "AVRO_WITH_REFERENCE, FULL, false, false",
    "JSON, NONE, false, false",
    "JSON, BACKWARD, true, false",
    "PROTOBUF, BACKWARD, false, false",
    "PROTOBUF, FULL, true, true"
  })
  void aCallCostsTheSameWhateverTheNumberOfVersions(
      Format format, String level, boolean normalizes, boolean wasImported) {
    long few = bytesWith(SHORT, format, level, normalizes, wasImported);
    long many = bytesWith(LONG, format, level, normalizes, wasImported);

    assertThat(many).isLessThan(few * 5 / 4);
  }

  private long bytesWith(
      int versions, Format format, String level, boolean normalizes, boolean wasImported) {
    String subject = "%s-%s-%s-%04d".formatted(format, level, normalizes, versions);
    String config = "{\"compatibilityLevel\":\"%s\",\"normalize\":%s}".formatted(level, normalizes);
    fill(versions, subject, format::text, wasImported);
    log.write(_ -> new Change<>(List.of(new Setting(Kind.CONFIG, subject, config)), true));
    SchemaText old = format.text(2);
    Submission respelt =
        Submission.of(new SchemaText(old.type(), old.schema() + "  ", old.references()));
    long bytes =
        bytesOfARound(
            round ->
                () -> {
                  Submission next = Submission.of(format.text(versions + 1 + round));
                  assertThat(registrations.violations(subject, next)).isEmpty();
                  int added = registrations.register(_ -> subject, next).version().version();
                  assertThat(added).isEqualTo(versions + 1 + round);
                  assertThat(registrations.lookUp(log.current(), subject, respelt, false).version())
                      .isEqualTo(2);
                  deletions.deleteVersion(subject, -1, false);
                  deletions.deleteVersion(subject, added, true);
                });
    List<Integer> all = IntStream.rangeClosed(1, versions).boxed().toList();
    assertThat(deletions.softDeleteSubject(subject)).isEqualTo(all);
    assertThat(deletions.hardDeleteSubject(subject)).isEqualTo(all);
    return bytes;
  }

  /** Registers a schema, and writes further versions with its id. */
  private StoredVersion share(int count, SchemaText text, IntFunction<String> subjects) {
    StoredVersion first =
        registrations.register(_ -> subjects.apply(1), Submission.of(text)).version();
    List<SchemaRecord> others =
        IntStream.rangeClosed(2, count)
            .<SchemaRecord>mapToObj(it -> first.sharedWith(subjects.apply(it), it))
            .toList();
    log.write(_ -> new Change<>(others, true));
    return first;
  }

  @Test
  void subjectsThatShareASchemaAndItsReferenceAddNothingToACall() {
    assertThat(bytesAmongSubjects(LONG)).isLessThan(bytesAmongSubjects(SHORT) * 5 / 4);
  }

  private long bytesAmongSubjects(int count) {
    SchemaText text =
        avro(
            "['Base',{'type':'fixed','name':'F','size':" + count + "}]",
            new SchemaReference("Base", "base", 1));
    StoredVersion first = share(count, text, it -> "shared-" + count + "-" + it);
    deletions.softDeleteSubject(first.subject());
    deletions.hardDeleteSubject(first.subject());
    assertThat(log.current().withGuid(first.guid())).hasSize(count - 1);
    return bytesOfARound(
        _ ->
            () -> {
              assertThat(
                      registrations.register(_ -> "one more", Submission.of(text)).version().id())
                  .isEqualTo(first.id());
              deletions.softDeleteSubject("one more");
              deletions.hardDeleteSubject("one more");
            });
  }

  @Test
  void softDeletedVersionsAddNothingToACall() {
    assertThat(bytesAfterDeleting(LONG)).isLessThan(bytesAfterDeleting(SHORT) * 5 / 4);
  }

  private long bytesAfterDeleting(int versions) {
    String subject = "deleted-%04d".formatted(versions);
    SchemaText text = Format.CANONICAL_AVRO.text(versions);
    share(versions, text, _ -> subject);
    deletions.softDeleteSubject(subject);
    return bytesOfARound(
        _ ->
            () -> {
              assertThat(registrations.register(_ -> subject, Submission.of(text)).isNew())
                  .isTrue();
              assertThat(deletions.softDeleteSubject(subject)).hasSize(1);
            });
  }
}
