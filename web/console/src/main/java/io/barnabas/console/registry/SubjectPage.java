package io.barnabas.console.registry;

import io.barnabas.console.web.BadRequestException;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A subject and a page of its versions, newest first.
 *
 * @param topic the subject's topic; empty if no such topic exists
 * @param total the subject's number of versions
 * @param hasOlder whether there are older versions than those on this page
 */
record SubjectPage(
    String subject,
    String topic,
    String compatibility,
    int total,
    List<Row> versions,
    boolean hasOlder) {
  private static final int MAX_ROWS = 20;

  /**
   * The time limit for a page. Each row needs a request to an external registry, so a slow registry
   * yields fewer rows.
   */
  private static final long MAX_WAIT_NS = TimeUnit.SECONDS.toNanos(15);

  record Row(int version, int id, SchemaType type, List<SchemaReference> references) {
    static Row of(SchemaCatalog.Version it) {
      return new Row(it.version(), it.id(), it.text().type(), it.text().references());
    }
  }

  static SubjectPage of(SchemaCatalog catalog, String subject, String topic, long before)
      throws IOException {
    List<Integer> all = catalog.versions(subject);
    if (all.isEmpty()) {
      throw new BadRequestException("there is no subject " + subject);
    }
    List<Integer> older = all.reversed().stream().filter(version -> version < before).toList();
    List<Row> rows = new ArrayList<>();
    long startNs = System.nanoTime();
    int read = 0;
    while (read < Math.min(MAX_ROWS, older.size())
        && (rows.isEmpty() || System.nanoTime() - startNs < MAX_WAIT_NS)) {
      catalog.version(subject, older.get(read++)).map(Row::of).ifPresent(rows::add);
    }
    return new SubjectPage(
        subject, topic, catalog.compatibility(subject), all.size(), rows, read < older.size());
  }
}
