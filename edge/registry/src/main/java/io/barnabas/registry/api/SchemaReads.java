package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.console.figures.AuditEvent.Kind;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.registry.store.SubjectNames;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes under {@code /schemas}. */
record SchemaReads(Registry registry) {
  Response list(Request request) {
    for (String parameter : List.of("ruleType", "format")) {
      if (request.parameter(parameter).isPresent()) {
        throw RegistryError.UNSUPPORTED.because("The parameter " + parameter + " is not supported");
      }
    }
    String prefix = Parameters.subjectPrefix(request);
    boolean withDeleted = request.flag("deleted");
    boolean latestOnly = request.flag("latestOnly");
    RegistryState state = registry.log().current();
    return Page.of(request)
        .respond(
            state
                .subjects(prefix)
                .filter(it -> SubjectRights.mayRead(request, it))
                .flatMap(
                    it ->
                        latestOnly
                            ? state.latest(it, withDeleted).stream()
                            : state.versions(it).stream())
                .filter(it -> withDeleted || it.isLive()),
            new SchemaJson(registry, request)::version);
  }

  Response byId(Request request) {
    ObjectNode json = described(request, withId(request));
    if (request.flag("fetchMaxId")) {
      json.put("maxId", registry.log().current().highestId());
    }
    return Response.json(json);
  }

  /** A schema with one of its versions: of the subject that is asked for, and live, if possible. */
  private ObjectNode described(Request request, List<StoredVersion> versions) {
    String subject = SubjectNames.prefix(request.parameter("subject").orElse(""));
    StoredVersion last = versions.getLast();
    StoredVersion use =
        versions.reversed().stream()
            .filter(it -> it.content().equals(last.content()))
            .max(
                Comparator.comparing((StoredVersion it) -> it.subject().equals(subject))
                    .thenComparing(StoredVersion::isLive))
            .orElseThrow();
    ObjectNode json = new SchemaJson(registry, request).content(last);
    json.put("subject", use.subject()).put("version", use.version());
    return use.timestampMs() < 0 ? json : json.put("ts", use.timestampMs());
  }

  Response text(Request request) {
    return new SchemaJson(registry, request).plain(withId(request).getLast());
  }

  Response subjects(Request request) {
    return Page.of(request).respond(uses(request).map(StoredVersion::subject).distinct());
  }

  Response versions(Request request) {
    return Page.of(request)
        .respond(
            uses(request),
            it -> StoredJson.object().put("subject", it.subject()).put("version", it.version()));
  }

  private Stream<StoredVersion> uses(Request request) {
    boolean withDeleted = request.flag("deleted");
    return withId(request).stream()
        .filter(it -> withDeleted || it.isLive())
        .sorted(Comparator.comparing(StoredVersion::subject).thenComparing(StoredVersion::version));
  }

  Response byGuid(Request request) {
    return Response.json(described(request, withGuid(request)));
  }

  Response idsOfGuid(Request request) {
    return Page.of(request)
        .respond(
            withGuid(request).stream().map(StoredVersion::id).distinct().sorted(),
            id -> StoredJson.object().put("context", ".").put("id", id));
  }

  /** The parameter {@code subject} excludes no version, since there is one context. */
  private List<StoredVersion> withId(Request request) {
    request.parameter("subject").ifPresent(SubjectNames::prefix);
    int id = parsed(request.path("id"), Integer::parseInt);
    return readable(request, "Schema " + id, state -> state.withId(id));
  }

  private List<StoredVersion> withGuid(Request request) {
    UUID guid = parsed(request.path("guid"), UUID::fromString);
    return readable(request, "Schema " + guid, state -> state.withGuid(guid));
  }

  private static <T> T parsed(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException _) {
      throw notFound("Schema");
    }
  }

  /** A refusal names no subject, since the caller may see none of them. */
  private List<StoredVersion> readable(
      Request request, String name, Function<RegistryState, List<StoredVersion>> find) {
    List<StoredVersion> all = registry.log().findEvenIfCutOff(find);
    if (all.isEmpty()) {
      throw notFound(name);
    }
    List<StoredVersion> readable =
        all.stream().filter(it -> SubjectRights.mayRead(request, it.subject())).toList();
    if (readable.isEmpty()) {
      request.caller().audit(Kind.REFUSED, "DESCRIBE " + name);
      throw new HttpError(40301, name + " belongs to no subject that you may read");
    }
    return readable;
  }

  private static RegistryException notFound(String name) {
    return RegistryError.SCHEMA_NOT_FOUND.because(name + " not found");
  }
}
