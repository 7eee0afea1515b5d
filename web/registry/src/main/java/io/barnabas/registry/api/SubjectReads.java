package io.barnabas.registry.api;

import static io.barnabas.config.acl.Operation.DESCRIBE;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.registry.store.Submission;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The routes that read subjects. */
record SubjectReads(Registry registry) {
  /** The subject in the path after resolving aliases, and the state in which it was resolved. */
  private record Target(String subject, RegistryState state) {}

  Response list(Request request) {
    SubjectFilter filter = SubjectFilter.of(request, SubjectFilter.ALL_CONTEXTS);
    Predicate<Boolean> isWanted = wanted(request);
    RegistryState state = registry.log().current();
    return Page.of(request)
        .respond(
            filter
                .subjectsIn(state)
                .filter(it -> isWanted.test(state.isLive(it)))
                .filter(it -> SubjectAuthorization.mayRead(request, it)));
  }

  private Target target(Request request) {
    String name = SubjectAuthorization.subject(request, DESCRIBE);
    RegistryState state = registry.log().current();
    return new Target(SubjectAuthorization.target(request, DESCRIBE, name, state), state);
  }

  Response versions(Request request) {
    Target target = target(request);
    Predicate<Boolean> isWanted = wanted(request);
    List<StoredVersion> all = target.state().versions(target.subject());
    boolean withDeleted = isWanted.test(false);
    if (all.stream().noneMatch(it -> withDeleted || it.isLive())) {
      throw RegistryState.noSubject(target.subject());
    }
    return Page.of(request)
        .respond(all.stream().filter(it -> isWanted.test(it.isLive())).map(StoredVersion::version));
  }

  /** Returns a filter that takes whether an entry is live, and decides whether to list it. */
  private static Predicate<Boolean> wanted(Request request) {
    boolean deletedOnly = Parameters.deletedOnly(request);
    boolean withDeleted = request.flag("deleted");
    return isLive -> isLive ? !deletedOnly : deletedOnly || withDeleted;
  }

  Response version(Request request) {
    return Response.json(new SchemaJson(registry, request).version(named(request)));
  }

  Response text(Request request) {
    return new SchemaJson(registry, request).plain(named(request));
  }

  private StoredVersion named(Request request) {
    Target target = target(request);
    int version = Parameters.version(request);
    boolean withDeleted = request.flag("deleted");
    RegistryState state = target.state();
    return state.namesakes(target.subject()).stream()
        .flatMap(
            it -> (version == -1 ? state.latest(it, false) : state.version(it, version)).stream())
        .filter(it -> withDeleted || it.isLive())
        .findFirst()
        .orElseGet(() -> state.require(target.subject(), version, withDeleted));
  }

  Response referencedBy(Request request) {
    Target target = target(request);
    int version = Parameters.version(request);
    boolean withDeleted = request.flag("deleted");
    RegistryState state = target.state();
    return Page.of(request)
        .respond(
            state.referrers(state.require(target.subject(), version, version != -1)).stream()
                .filter(it -> withDeleted || it.isLive())
                .filter(it -> SubjectAuthorization.mayRead(request, it.subject()))
                .map(StoredVersion::id)
                .distinct()
                .sorted());
  }

  Response latestWithMetadata(Request request) {
    Target target = target(request);
    List<String> keys = request.parameters("key");
    List<String> values = request.parameters("value");
    if (keys.size() != values.size()) {
      throw RegistryError.BAD_REQUEST.because(
          "Each 'key' parameter needs a matching 'value' parameter");
    }
    boolean withDeleted = request.flag("deleted");
    RegistryState state = target.state();
    state.require(target.subject(), -1, withDeleted);
    StoredVersion found =
        state
            .newestFirst(target.subject(), withDeleted)
            .filter(it -> hasProperties(it, keys, values))
            .findFirst()
            .orElseThrow(() -> RegistryError.SCHEMA_NOT_FOUND.because("Schema not found"));
    return Response.json(new SchemaJson(registry, request).version(found));
  }

  private static boolean hasProperties(StoredVersion of, List<String> keys, List<String> values) {
    return IntStream.range(0, keys.size())
        .allMatch(i -> of.content().property(keys.get(i)).equals(Optional.of(values.get(i))));
  }

  Response lookUp(Request request) {
    Target target = target(request);
    Submission submission = Parameters.submission(request, target.subject()).withoutNumbers();
    StoredVersion found =
        registry
            .registrations()
            .lookUp(target.state(), target.subject(), submission, request.flag("deleted"));
    return Response.json(new SchemaJson(registry, request).version(found));
  }

  Response compatibility(Request request) {
    List<String> violations = violations(request, target(request).subject());
    ObjectNode result = StoredJson.object().put("is_compatible", violations.isEmpty());
    if (request.flag("verbose")) {
      violations.forEach(result.putArray("messages")::add);
    }
    return Response.json(result);
  }

  /**
   * As in Confluent's registry, {@code verbose} reports an invalid schema as an incompatibility
   * instead of an error.
   */
  private List<String> violations(Request request, String subject) {
    try {
      Submission submission = Parameters.submission(request, subject).withoutNumbers();
      return request.names().containsKey("version")
          ? registry.registrations().violations(subject, Parameters.version(request), submission)
          : registry.registrations().violations(subject, submission);
    } catch (RegistryException e) {
      if (e.error() != RegistryError.INVALID_SCHEMA || !request.flag("verbose")) {
        throw e;
      }
      return List.of(String.valueOf(e.getMessage()));
    }
  }
}
