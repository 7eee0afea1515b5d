package io.barnabas.console.registry;

import io.barnabas.client.ClientException;
import io.barnabas.console.audit.AuditedRoutes;
import io.barnabas.console.cluster.Recent;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.BadRequestException;
import io.barnabas.console.web.Paging;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.schema.CompatibilityLevel;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaReference;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The routes that show a registry's subjects, check schema compatibility, and register schemas. */
public final class SubjectRoutes {
  private static final int KEPT_MS = 2_000;

  private final Optional<ShownRegistry> registry;
  private final Predicate<String> isTopic;

  /** Shared by all users, so that only one subject list is in memory at a time. */
  private final Recent<List<String>> subjects =
      new Recent<>(KEPT_MS, () -> ask(SchemaCatalog::subjects));

  /**
   * Creates the routes for one cluster.
   *
   * @param registry empty if no registry is configured
   * @param isTopic whether the cluster has a topic of the given name
   */
  public SubjectRoutes(Optional<ShownRegistry> registry, Predicate<String> isTopic) {
    this.registry = registry;
    this.isTopic = isTopic;
  }

  /**
   * @param url empty for the registry of this process
   * @param total how many subjects match
   */
  record Page(boolean hasRegistry, String url, int total, List<Row> rows) {}

  /**
   * @param topic the subject's topic; empty if no such topic exists
   */
  record Row(String subject, String topic) {}

  /** A schema that a user has submitted. */
  public record Candidate(
      @Nullable SchemaType type,
      @Nullable String schema,
      @Nullable List<@Nullable SchemaReference> references) {
    /**
     * Converts this schema to the registry's form.
     *
     * @throws BadRequestException if a field is missing
     */
    public SchemaText text() {
      if (type == null || schema == null) {
        throw new BadRequestException("the request needs a type and a schema");
      }
      List<SchemaReference> complete = new ArrayList<>();
      for (SchemaReference it : references == null ? List.<SchemaReference>of() : references) {
        if (it == null || it.name() == null || it.subject() == null) {
          throw new BadRequestException("a reference must have a name, a subject and a version");
        }
        complete.add(it);
      }
      return new SchemaText(type, schema, complete);
    }
  }

  /**
   * @param reasons empty if the schema is compatible
   */
  record Verdict(String compatibility, List<String> reasons) {}

  /**
   * @param problem why the topic's subjects could not be read, or empty
   */
  record OfTopic(List<String> subjects, String problem) {}

  public void addTo(Routes routes) {
    String subject = "/api/subjects/{subject}";
    routes.get("/api/subjects", request -> Answer.json(list(request)));
    routes.get("/api/compatibility", _ -> Answer.json(ask(it -> it.compatibility(""))));
    routes.get(subject, request -> Answer.json(ask(it -> page(it, request))));
    routes.get(
        subject + "/versions/{version}", request -> Answer.json(ask(it -> version(it, request))));
    routes.add("POST", subject + "/check", request -> Answer.json(ask(it -> check(it, request))));
    routes.get("/api/topics/{topic}/subjects", request -> Answer.json(ofTopic(request)));
  }

  record Registered(int id) {}

  public void addChangesTo(AuditedRoutes changes) {
    String what = "register a schema in subject {subject}";
    changes.change("POST", "/api/subjects/{subject}/versions", what, this::register);
    changes.change(
        "DELETE", "/api/subjects/{subject}", SubjectRoutes::deletionInWords, this::delete);
    changes.change(
        "DELETE",
        "/api/subjects/{subject}/versions/{version}",
        SubjectRoutes::deletionInWords,
        this::delete);
    changes.change(
        "POST",
        "/api/subjects/{subject}/compatibility",
        "set the compatibility of subject {subject}",
        request -> setLevel(existingSubject(request), request));
    changes.change(
        "POST",
        "/api/compatibility",
        "set the default compatibility of subjects",
        request -> setLevel("", request));
  }

  /**
   * @param level null makes a subject follow the default
   */
  record Level(@Nullable CompatibilityLevel level) {}

  /**
   * Requires an existing subject. That rules out context names, whose config needs a permission on
   * the cluster.
   */
  private String existingSubject(Request request) {
    String subject = request.name("subject");
    if (ask(it -> it.versions(subject)).isEmpty()) {
      throw new BadRequestException("there is no subject " + subject);
    }
    return subject;
  }

  private Answer setLevel(String subject, Request request) {
    CompatibilityLevel level = request.body(Level.class).level();
    if (subject.isEmpty()) {
      BadRequestException.require(level, "level");
    }
    return ask(
        it -> {
          it.setCompatibility(subject, Optional.ofNullable(level));
          return Answer.done();
        });
  }

  private static String deletionInWords(Request request) {
    return "%s %ssubject %s"
        .formatted(
            request.flag("permanent") ? "permanently delete" : "soft-delete",
            request.names().containsKey("version")
                ? "version " + request.name("version") + " of "
                : "",
            request.name("subject"));
  }

  private Answer delete(Request request) {
    return ask(
        it -> {
          OptionalInt version =
              request.names().containsKey("version")
                  ? OptionalInt.of(version(it, request).version())
                  : OptionalInt.empty();
          it.delete(request.name("subject"), version, request.flag("permanent"));
          subjects.forget();
          return Answer.done();
        });
  }

  private Answer register(Request request) {
    SchemaText text = request.body(Candidate.class).text();
    int id = ask(it -> it.addVersion(request.name("subject"), text));
    subjects.forget();
    return Answer.json(new Registered(id));
  }

  private Page list(Request request) {
    if (registry.isEmpty()) {
      return new Page(false, "", 0, List.of());
    }
    Paging.Page<Row> page =
        new Paging(request)
            .page(
                subjects.get().stream().filter(it -> Subjects.isSeen(it, request.permit())),
                it -> it,
                Map.of())
            .map(it -> new Row(it, topicOf(it)));
    return new Page(true, registry.get().url(), page.total(), page.rows());
  }

  private String topicOf(String subject) {
    String topic = Subjects.topicOf(subject);
    return isTopic.test(topic) ? topic : "";
  }

  private SubjectPage page(SchemaCatalog catalog, Request request) throws IOException {
    String subject = request.name("subject");
    return SubjectPage.of(
        catalog, subject, topicOf(subject), request.number("before", Long.MAX_VALUE));
  }

  private static SchemaCatalog.Version version(SchemaCatalog catalog, Request request)
      throws IOException {
    String subject = request.name("subject");
    long version = request.numberIn("version");
    Optional<SchemaCatalog.Version> found =
        version < 1 || version > Integer.MAX_VALUE
            ? Optional.empty()
            : catalog.version(subject, (int) version);
    return found.orElseThrow(() -> new BadRequestException(subject + " has no version " + version));
  }

  private static Verdict check(SchemaCatalog catalog, Request request)
      throws IOException, InvalidSchemaException {
    String subject = request.name("subject");
    List<String> reasons = catalog.whyIncompatible(subject, request.body(Candidate.class).text());
    return new Verdict(catalog.compatibility(subject), reasons);
  }

  private OfTopic ofTopic(Request request) {
    try {
      return new OfTopic(registry.isEmpty() ? List.of() : ask(it -> existing(it, request)), "");
    } catch (ClientException e) {
      return new OfTopic(List.of(), String.valueOf(e.getMessage()));
    }
  }

  private static List<String> existing(SchemaCatalog catalog, Request request) throws IOException {
    List<String> existing = new ArrayList<>();
    for (String subject : Subjects.of(request.name("topic"))) {
      if (!catalog.versions(subject).isEmpty()) {
        existing.add(subject);
      }
    }
    return existing;
  }

  private interface Reading<T> {
    T from(SchemaCatalog catalog) throws IOException, InvalidSchemaException;
  }

  private <T> T ask(Reading<T> reading) {
    if (registry.isEmpty()) {
      throw new BadRequestException(
          "no schema registry is configured; set schema.registry.port or console.schema.registry.url");
    }
    try {
      return reading.from(registry.get().catalog());
    } catch (InvalidSchemaException e) {
      throw new BadRequestException(String.valueOf(e.getMessage()));
    } catch (IOException e) {
      throw new ClientException(String.valueOf(e.getMessage()), e);
    }
  }
}
