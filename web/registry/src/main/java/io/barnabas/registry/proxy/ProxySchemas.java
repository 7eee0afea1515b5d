package io.barnabas.registry.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.observability.status.AuditEvent.Kind;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Caller;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.Submission;
import io.barnabas.schema.SchemaCatalog;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import io.barnabas.schema.decode.DecoderCache;
import io.barnabas.schema.decode.PayloadDecoder;
import io.barnabas.schema.decode.SchemaId;
import io.barnabas.schema.encode.PayloadEncoder;
import io.barnabas.schema.limit.InvalidSchemaException;
import java.io.IOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Gives the proxy access to this process's registry, subject to the caller's permissions. */
final class ProxySchemas {
  private final Optional<Parts> parts;

  private record Parts(Registry registry, EncoderCache encoders, DecoderCache decoders) {}

  /**
   * The schema of a request's keys or values.
   *
   * @param id empty if the schema still has to be registered
   */
  record Chosen(SchemaText text, PayloadEncoder encoder, OptionalInt id) {}

  ProxySchemas(Optional<Registry> registry, long cacheBytes) {
    parts =
        registry.map(
            it ->
                new Parts(
                    it,
                    new EncoderCache(it, cacheBytes / 2),
                    new DecoderCache(it, cacheBytes / 2, InstantSource.system())));
  }

  private Parts parts() {
    return parts.orElseThrow(
        () ->
            new HttpError(
                501,
                "Schemas need the schema registry, which is off on this node: set schema.registry.port"));
  }

  void requireRegistry() {
    parts();
  }

  /**
   * Returns the schema given by {@code PART_schema} or {@code PART_schema_id}. The id takes
   * precedence, as in Confluent's proxy.
   *
   * @param part "key" or "value"
   */
  Optional<Chosen> chosen(Request request, JsonNode body, String part, SchemaType type) {
    String field = body.hasNonNull(part + "_schema_id") ? part + "_schema_id" : part + "_schema";
    if (!body.hasNonNull(field)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          field.endsWith("_id")
              ? byId(
                  request.caller(),
                  request.path("topic") + "-" + part,
                  field,
                  body.path(field),
                  type)
              : byText(field, body.path(field), type));
    } catch (InvalidSchemaException e) {
      throw new HttpError(42205, "Invalid schema in %s: %s".formatted(field, e.getMessage()));
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private Chosen byText(String field, JsonNode value, SchemaType type)
      throws IOException, InvalidSchemaException {
    if (!value.isTextual()) {
      throw new HttpError(42205, field + " must be a string with the schema's text");
    }
    SchemaText text = new SchemaText(type, value.textValue(), List.of());
    return new Chosen(text, parts().encoders().of(text), OptionalInt.empty());
  }

  private Chosen byId(Caller caller, String subject, String field, JsonNode id, SchemaType type)
      throws IOException, InvalidSchemaException {
    if (!id.isInt()) {
      throw new HttpError(422, field + " must be a number");
    }
    SchemaId wanted = new SchemaId.Numeric(id.intValue()).under(subject);
    Optional<SchemaText> found =
        mayRead(caller, wanted) ? wanted.textIn(parts().registry()) : Optional.empty();
    SchemaText text =
        found.orElseThrow(() -> new HttpError(40403, field + ": " + notFound(wanted)));
    if (text.type() != type) {
      throw new HttpError(
          42205,
          "%s: schema %s is %s, and the Content-Type says %s"
              .formatted(field, wanted, text.type(), type));
    }
    return new Chosen(text, parts().encoders().of(text), OptionalInt.of(id.intValue()));
  }

  private boolean mayRead(Caller caller, SchemaId id) throws IOException {
    List<String> subjects = id.subjectsIn(parts().registry());
    boolean isAllowed =
        subjects.stream()
            .anyMatch(
                subject ->
                    caller.allows(
                        Operation.DESCRIBE, ResourceType.TOPIC, SchemaCatalog.topicOf(subject)));
    if (!isAllowed && !subjects.isEmpty()) {
      caller.audit(Kind.REFUSED, "read schema " + id);
    }
    return isAllowed;
  }

  static String notFound(SchemaId id) {
    return "schema " + id + " does not exist, or you may read none of its subjects";
  }

  /**
   * Returns the schema's id, registering the schema if necessary. The caller must already be
   * authorized to write to the subject's topic.
   */
  int idOf(Caller caller, String subject, Chosen schema) {
    if (schema.id().isPresent()) {
      return schema.id().getAsInt();
    }
    try {
      var registered =
          parts()
              .registry()
              .registrations()
              .register(state -> target(caller, state, subject), Submission.of(schema.text()));
      int id = registered.version().id();
      if (registered.isNew()) {
        caller.audit(Kind.CHANGED, "register schema %d under %s".formatted(id, subject));
      }
      return id;
    } catch (RegistryException e) {
      // The registry's codes 422xx and 500xx mean something else in this API.
      int code =
          switch (e.error().status()) {
            case 409 -> 409;
            case 422 -> 42205;
            default -> e.error().status() < 500 ? e.error().status() : 50301;
          };
      throw new HttpError(code, "Can't register under %s: %s".formatted(subject, e.getMessage()));
    }
  }

  /**
   * Resolves an alias, and requires WRITE on its target. Permission on the alias alone is not
   * enough.
   */
  private static String target(Caller caller, RegistryState state, String subject) {
    String target = Settings.target(state, subject);
    if (!target.equals(subject)) {
      caller.require(Operation.WRITE, ResourceType.TOPIC, SchemaCatalog.topicOf(target));
    }
    return target;
  }

  /** Empty if the schema does not exist, or the caller may not read it. */
  Optional<PayloadDecoder> decoder(Caller caller, SchemaId id) throws InvalidSchemaException {
    try {
      return mayRead(caller, id) ? parts().decoders().find(id) : Optional.empty();
    } catch (IOException e) {
      throw unavailable(e);
    }
  }

  private static HttpError unavailable(IOException cause) {
    return new HttpError(50301, "The schema registry is unavailable: " + cause.getMessage());
  }
}
