package io.barnabas.console.message;

import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Clients;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.schema.limit.LruCache;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Runs imports. One that is given an {@code id} can be watched and cancelled by it. */
final class ImportRoutes {
  private static final int MAX_REMEMBERED = 256;

  private final Clients clients;
  private final Path folder;
  private final LruCache<List<String>, ImportProgress> imports =
      new LruCache<>(MAX_REMEMBERED, _ -> 1);

  ImportRoutes(Clients clients, Path folder) {
    this.clients = clients;
    this.folder = folder;
  }

  void addTo(Routes routes, AuditedRoutes changes) {
    String path = "/api/topics/{topic}/import";
    changes.change("POST", path, "import messages into {topic}", this::run);
    routes.get(path, request -> Answer.json(named(request).state()));
    routes.add("DELETE", path, request -> Answer.json(named(request).cancel()));
  }

  private ImportProgress named(Request request) {
    if (request.text("id").isEmpty()) {
      throw new BadRequestException("name the import by the parameter id that it was started with");
    }
    return progressOf(request);
  }

  /** A cancellation may overtake its import, so every request can be the first with an id. */
  private synchronized ImportProgress progressOf(Request request) {
    String id = request.text("id");
    List<String> key = List.of(request.user(), request.name("topic"), id);
    ImportProgress progress = imports.get(key);
    if (progress == null) {
      progress = new ImportProgress();
      if (!id.isEmpty()) {
        imports.put(key, progress);
      }
    }
    return progress;
  }

  private Answer run(Request request) throws IOException {
    ImportProgress progress = progressOf(request);
    Import job = clients.ask(it -> new Import(it, request, progress));
    try (ImportFile file = ImportFile.receive(request.upload(), folder, progress)) {
      return Answer.json(clients.ask(it -> job.run(it, file)));
    }
  }
}
