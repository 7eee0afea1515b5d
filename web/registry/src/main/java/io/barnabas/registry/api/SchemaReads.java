package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.registry.store.SubjectNames;
import io.barnabas.schema.QualifiedSubject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The routes under {@code /schemas}. */
record SchemaReads(Registry registry) {
  Response list(Request request) {
    for (String parameter : List.of("ruleType", "format")) {
      if (request.parameter(parameter).isPresent()) {
        throw RegistryError.UNSUPPORTED.because("The parameter " + parameter + " is not supported");
      }
    }
    SubjectFilter filter = SubjectFilter.of(request, "");
    boolean withDeleted = request.flag("deleted");
    boolean latestOnly = request.flag("latestOnly");
    RegistryState state = registry.log().current();
    Map<String, List<String>> aliases =
        request.flag("aliases") ? aliases(request, state, filter) : Map.of();
    Stream<String> subjects = filter.subjectsIn(state);
    SchemaJson json = new SchemaJson(registry, request);
    return Page.of(request)
        .respond(
            (aliases.isEmpty()
                    ? subjects
                    : Stream.concat(subjects, aliases.keySet().stream()).distinct().sorted())
                .filter(it -> SubjectAuthorization.mayRead(request, it))
                .flatMap(
                    it ->
                        latestOnly
                            ? state.latest(it, withDeleted).stream()
                            : state.versions(it).stream())
                .filter(it -> withDeleted || it.isLive()),
            it ->
                aliases.containsKey(it.subject())
                    ? json.version(it).putPOJO("aliases", aliases.get(it.subject()))
                    : json.version(it));
  }

  /** The aliases that match the filter, grouped by target subject. */
  private static Map<String, List<String>> aliases(
      Request request, RegistryState state, SubjectFilter filter) {
    return Settings.aliases(state)
        .filter(it -> filter.matches(it) && SubjectAuthorization.mayRead(request, it))
        .collect(Collectors.groupingBy(it -> Settings.target(state, it)));
  }

  Response byId(Request request) {
    List<StoredVersion> versions = withId(request);
    ObjectNode json = described(request, versions);
    if (request.flag("fetchMaxId")) {
      json.put("maxId", registry.log().current().highestId(versions.getLast().context()));
    }
    return Response.json(json);
  }

  /**
   * Describes a schema with one of its versions, preferring the requested subject and then a live
   * version.
   */
  private ObjectNode described(Request request, List<StoredVersion> versions) {
    String asked = registry.log().known().map(state -> subject(request, state)).orElse("");
    String subject = QualifiedSubject.resolve(versions.getLast().context(), asked);
    StoredVersion last = versions.getLast();
    StoredVersion use =
        versions.reversed().stream()
            .filter(it -> it.content().equals(last.content()))
            .max(
                Comparator.comparing((StoredVersion it) -> it.subject().equals(subject))
                    .thenComparing(StoredVersion::isLive))
            .orElseThrow();
    SchemaJson json = new SchemaJson(registry, request);
    return json.dated(
        json.content(last).put("subject", use.subject()).put("version", use.version()), use);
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
        .sorted(
            Comparator.comparing(StoredVersion::subject).thenComparingInt(StoredVersion::version));
  }

  Response byGuid(Request request) {
    return Response.json(described(request, withGuid(request, RegistryState::firstWithGuid)));
  }

  Response idsOfGuid(Request request) {
    return Page.of(request)
        .respond(
            withGuid(request, RegistryState::withGuid).stream()
                .sorted(
                    Comparator.comparing(StoredVersion::context)
                        .thenComparingInt(StoredVersion::id))
                .map(it -> StoredJson.object().put("context", it.context()).put("id", it.id()))
                .distinct());
  }

  /** The {@code subject} parameter, which selects the context in which to look up an id. */
  private static String subject(Request request, RegistryState state) {
    String given = Parameters.qualified(request, request.parameter("subject").orElse(""));
    return Settings.target(state, SubjectNames.prefix(given));
  }

  private List<StoredVersion> withId(Request request) {
    int id = parsed(request.path("id"), Integer::parseInt);
    return readable(
        request, "Schema " + id, state -> state.withIdUnder(subject(request, state), id));
  }

  private List<StoredVersion> withGuid(
      Request request, BiFunction<RegistryState, UUID, List<StoredVersion>> find) {
    UUID guid = parsed(request.path("guid"), UUID::fromString);
    return readable(request, "Schema " + guid, state -> find.apply(state, guid));
  }

  private static <T> T parsed(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException _) {
      throw notFound("Schema");
    }
  }

  /**
   * Returns the matching versions that the caller may read. The authorization error names no
   * subject, because the caller is not allowed to see them.
   */
  private List<StoredVersion> readable(
      Request request, String name, Function<RegistryState, List<StoredVersion>> find) {
    List<StoredVersion> all = registry.log().findEvenIfCutOff(find);
    if (all.isEmpty()) {
      throw notFound(name);
    }
    List<StoredVersion> readable =
        all.stream().filter(it -> SubjectAuthorization.mayRead(request, it.subject())).toList();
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
