package io.barnabas.registry.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.topic.ValidationSettings;
import io.barnabas.config.topic.ValidationSettings.Strategy;
import io.barnabas.environment.Stages;
import io.barnabas.record.BatchRule;
import io.barnabas.record.InvalidBatchException;
import io.barnabas.record.RecordScanner;
import io.barnabas.schema.decode.Framed;
import io.barnabas.schema.decode.RecordNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Checks the schema ids of one batch. As in Confluent's broker, the payload after the id is not
 * validated.
 */
final class BatchValidation implements BatchRule {
  private static final byte[][] HEADERS = {
    Framed.KEY_HEADER.getBytes(UTF_8), Framed.VALUE_HEADER.getBytes(UTF_8)
  };
  private static final int ID_BYTES = 5;

  /** Holds the id, and the indexes of a Protobuf message at the greatest depth of nesting. */
  private static final int PREFIX_BYTES = 128;

  private static final int MAX_ERRORS = 1_000;

  /**
   * The maximum number of ids in one lookup. A batch with more unknown ids needs several lookups.
   */
  private static final int MAX_UNKNOWN = 100;

  private final String topic;
  private final boolean onlyReports;
  private final SchemaLookups lookups;
  private final ObjIntConsumer<String> report;
  private final @Nullable Part keys;
  private final @Nullable Part values;
  private final List<InvalidBatchException.RecordError> errors = new ArrayList<>();

  /** The ids that still need a lookup, each with the number of records that use it. */
  private final Map<SchemaUse, Integer> unknown = new HashMap<>();

  /** The verdicts that were looked up for this batch. Written only while the batch waits. */
  private final Map<SchemaUse, SchemaUse.Verdict> lookedUp = new HashMap<>();

  private final @Nullable ByteBuffer[] headers = new ByteBuffer[HEADERS.length];
  private int invalidRecords;
  private String firstFault = "";

  /**
   * @param report receives an error message and the number of invalid records; may be called from
   *     any thread
   */
  BatchValidation(
      String topic,
      ValidationSettings settings,
      SchemaLookups lookups,
      ObjIntConsumer<String> report) {
    this.topic = topic;
    this.onlyReports = settings.onlyReports();
    this.lookups = lookups;
    this.report = report;
    keys = settings.keys() == null ? null : new Part(true, settings.keys());
    values = settings.values() == null ? null : new Part(false, settings.values());
  }

  @Override
  public void begin() {
    errors.clear();
    unknown.clear();
    invalidRecords = 0;
  }

  @Override
  public void check(int index, RecordScanner record) {
    if (record.hasHeaders()) {
      record.lastHeaders(HEADERS, headers);
    }
    String fault = keys == null ? null : keys.faultOf(record, record.keyBytes());
    if (fault == null && values != null) {
      fault = values.faultOf(record, record.valueBytes());
    }
    if (fault != null) {
      note(index, fault);
    }
  }

  private void note(int index, String fault) {
    if (invalidRecords++ == 0) {
      firstFault = fault;
    }
    if (!onlyReports && errors.size() < MAX_ERRORS) {
      errors.add(
          new InvalidBatchException.RecordError(
              index, "Schema validation refused record " + index + " of the batch: " + fault));
    }
  }

  @Override
  public void decide() {
    if (invalidRecords > 0) {
      report.accept(firstFault, invalidRecords);
    }
    if (!errors.isEmpty()) {
      throw new InvalidBatchException(InvalidBatchException.Reason.INVALID_RECORD, errors);
    }
    if (unknown.isEmpty()) {
      return;
    }
    Map<SchemaUse, Integer> records = Map.copyOf(unknown);
    var verdicts = lookups.lookUp(records.keySet());
    if (!onlyReports) {
      throw new Undecided(verdicts.thenAccept(lookedUp::putAll));
    }
    // Record a failed lookup, or the report would look clean during a registry outage.
    Stages.onFailure(
        verdicts,
        _ ->
            report.accept(
                "some records were not checked, because the schema registry was unavailable", 0));
    Stages.onSuccess(
        verdicts,
        found ->
            records.forEach(
                (use, count) -> {
                  String fault = Objects.requireNonNull(found.get(use)).fault();
                  if (!fault.isEmpty()) {
                    report.accept(fault, count);
                  }
                }));
  }

  private SchemaUse.@Nullable Verdict verdictOf(SchemaUse use) {
    SchemaUse.Verdict verdict = lookedUp.isEmpty() ? null : lookedUp.get(use);
    if (verdict == null) {
      verdict = lookups.remembered(use, onlyReports);
    }
    if (verdict == null && (unknown.size() < MAX_UNKNOWN || unknown.containsKey(use))) {
      unknown.merge(use, 1, Integer::sum);
    }
    return verdict;
  }

  /**
   * Validates either the keys or the values. It remembers the last valid id, which the next record
   * nearly always uses too.
   */
  private final class Part {
    private final boolean isKey;
    private final Strategy strategy;
    private long validPrefix = -1;
    private @Nullable ByteBuffer validHeader;
    private @Nullable String withoutId;

    Part(boolean isKey, Strategy strategy) {
      this.isKey = isKey;
      this.strategy = strategy;
    }

    /**
     * Returns the validation error, or null if the record is valid or its id still needs a lookup.
     */
    @Nullable String faultOf(RecordScanner record, int sizeBytes) {
      if (sizeBytes < 0) {
        return null;
      }
      ByteBuffer header = record.hasHeaders() ? headers[isKey ? 0 : 1] : null;
      boolean isAsBefore =
          header == null
              ? (sizeBytes >= ID_BYTES && prefixOf(record) == validPrefix)
              : header.equals(validHeader);
      return isAsBefore ? null : faultByRegistry(record, header);
    }

    private long prefixOf(RecordScanner record) {
      return record.head(isKey) >>> (Long.SIZE - Byte.SIZE * ID_BYTES);
    }

    private @Nullable String faultByRegistry(RecordScanner record, @Nullable ByteBuffer header) {
      Framed framed = Framed.of(record.prefix(isKey, PREFIX_BYTES), header).orElse(null);
      if (framed == null) {
        return withoutId();
      }
      SchemaUse use = new SchemaUse(topic, isKey, strategy, framed.id(), List.of());
      SchemaUse.Verdict verdict = verdictOf(use);
      if (verdict != null && verdict.longPaths() != null) {
        verdict = verdictOf(use.with(RecordNames.indexesIn(framed, verdict.longPaths())));
      } else if (SchemaUse.Verdict.VALID.equals(verdict)) {
        if (header == null) {
          validPrefix = prefixOf(record);
        } else if (framed.headerIndexes() != null) {
          validHeader = ByteBuffer.allocate(header.remaining()).put(header).flip();
        }
      }
      return verdict != null && verdict.refuses() ? verdict.fault() : null;
    }

    private String withoutId() {
      if (withoutId == null) {
        withoutId =
            "the %s has no schema id. Write it with a schema registry's serializer and a schema of the subject %s; plain JSON or text does not pass"
                .formatted(
                    SchemaUse.part(isKey),
                    SchemaUse.subject(topic, isKey, strategy, "<record name>"));
      }
      return withoutId;
    }
  }
}
