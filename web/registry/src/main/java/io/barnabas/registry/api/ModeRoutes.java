package io.barnabas.registry.api;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.Mode;
import io.barnabas.registry.store.RegistryError;
import io.barnabas.registry.store.RegistryState;
import io.barnabas.registry.store.Settings;
import io.barnabas.registry.store.SubjectNames;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The routes under {@code /mode}. */
record ModeRoutes(Registry registry) {
  Response get(Request request) {
    String subject = SubjectAuthorization.scopeToRead(request);
    RegistryState state = registry.log().current();
    if (subject != null
        && !subject.equals(SubjectNames.ALL_CONTEXTS)
        && !request.flag("defaultToGlobal")
        && Settings.ownMode(state, subject).isEmpty()) {
      throw RegistryError.MODE_NOT_SET.because(
          "Subject '" + subject + "' does not have subject-level mode configured");
    }
    return respond(registry.log().isReadOnly() ? Mode.READONLY : Settings.mode(state, subject));
  }

  Response put(Request request) {
    String subject = SubjectAuthorization.scopeToAlter(request);
    JsonNode name = Parameters.body(request).path("mode");
    if (name.isNull()) {
      if (hasOwn(subject)) {
        delete(request, subject, false);
      }
      return Response.json(Map.of());
    }
    Mode mode =
        Settings.named(Mode.values(), name.asText())
            .orElseThrow(
                () ->
                    RegistryError.INVALID_MODE.because(
                        "mode must be one of " + Arrays.toString(Mode.values())));
    boolean isForced = request.flag("force");
    Audited.write(
        request,
        "alter the mode of " + SubjectAuthorization.describe(subject),
        () -> registry.settings().setMode(subject, mode, isForced));
    return respond(mode);
  }

  Response delete(Request request) {
    String subject = SubjectAuthorization.scopeToAlter(request);
    boolean isRecursive = request.flag("recursive") && SubjectNames.isContext(subject);
    boolean isNone = isRecursive && subject != null && !hasOwn(subject);
    Mode deleted = delete(request, subject, isRecursive);
    return isNone ? Response.json(Map.of()) : respond(deleted);
  }

  private boolean hasOwn(@Nullable String subject) {
    return Settings.ownMode(registry.log().current(), subject).isPresent();
  }

  private Mode delete(Request request, @Nullable String subject, boolean isRecursive) {
    return Audited.write(
        request,
        (isRecursive ? "delete all modes in " : "delete the mode of ")
            + SubjectAuthorization.describe(subject),
        () ->
            isRecursive
                ? registry.settings().deleteModesIn(subject)
                : registry.settings().deleteMode(subject));
  }

  private static Response respond(Mode mode) {
    return Response.json(Map.of("mode", mode));
  }
}
