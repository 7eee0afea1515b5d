package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.barnabas.config.acl.Operation;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.Registrations.Registered;
import io.barnabas.registry.store.StoredJson;
import io.barnabas.registry.store.StoredVersion;
import io.barnabas.registry.store.Submission;

/** The routes that change subjects. */
record SubjectWrites(Registry registry) {
  Response register(Request request) {
    String subject = SubjectAuthorization.subject(request, Operation.WRITE);
    Submission submission = Parameters.submission(request, subject);
    if (submission.id() != 0) {
      // Choosing an id needs cluster permission: ids are shared by all subjects, and an import
      // could exhaust them or revive a deleted id.
      SubjectAuthorization.requireCluster(request);
    }
    Registered registered =
        Audited.write(
            request,
            "register a schema in subject " + subject,
            () ->
                registry
                    .registrations()
                    .register(
                        state ->
                            SubjectAuthorization.target(request, Operation.WRITE, subject, state),
                        submission),
            Registered::isNew);
    StoredVersion stored = registered.version();
    // Return the schema only if it has metadata or rules. Clients assume that a returned schema was
    // changed, and cache it instead of their own.
    boolean hasContract =
        !stored.content().metadata().isEmpty() || !stored.content().ruleSet().isEmpty();
    ObjectNode json = StoredJson.object().put("id", stored.id()).put("version", stored.version());
    json.put("guid", stored.guid().toString());
    return Response.json(
        hasContract ? json.setAll(new SchemaJson(registry, request).content(stored)) : json);
  }

  Response deleteVersion(Request request) {
    String subject = toDelete(request);
    int version = Parameters.version(request);
    boolean isPermanent = request.flag("permanent");
    return Response.json(
        Audited.write(
            request,
            "%s version %s of subject %s"
                .formatted(verb(isPermanent), request.path("version"), subject),
            () -> registry.deletions().deleteVersion(subject, version, isPermanent)));
  }

  Response deleteSubject(Request request) {
    String subject = toDelete(request);
    boolean isPermanent = request.flag("permanent");
    return Response.json(
        Audited.write(
            request,
            verb(isPermanent) + " subject " + subject,
            () ->
                isPermanent
                    ? registry.deletions().hardDeleteSubject(subject)
                    : registry.deletions().softDeleteSubject(subject)));
  }

  private String toDelete(Request request) {
    String name = SubjectAuthorization.subject(request, Operation.DELETE);
    return SubjectAuthorization.target(request, Operation.DELETE, name, registry.log().current());
  }

  private static String verb(boolean isPermanent) {
    return isPermanent ? "permanently delete" : "soft-delete";
  }
}
