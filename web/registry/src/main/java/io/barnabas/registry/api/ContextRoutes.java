package io.barnabas.registry.api;

import static io.barnabas.schema.QualifiedSubject.DEFAULT_CONTEXT;

import io.barnabas.registry.Registry;
import io.barnabas.registry.http.Request;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.store.RegistryState;
import java.nio.ByteBuffer;

/** The routes that list and delete contexts. */
record ContextRoutes(Registry registry) {
  Response list(Request request) {
    String prefix = request.parameter("contextPrefix").orElse("");
    RegistryState state = registry.log().current();
    return Page.of(request)
        .respond(
            state.contexts().stream()
                .filter(it -> it.startsWith(prefix))
                .filter(it -> isSeen(request, state, it)));
  }

  /** A context is visible to users who may read one of its subjects, or may delete the context. */
  private static boolean isSeen(Request request, RegistryState state, String context) {
    return context.equals(DEFAULT_CONTEXT)
        || SubjectAuthorization.mayAlterCluster(request)
        || state.subjects(context, "").anyMatch(it -> SubjectAuthorization.mayRead(request, it));
  }

  Response delete(Request request) {
    SubjectAuthorization.requireCluster(request);
    String context = Parameters.context(request);
    Audited.write(
        request,
        "delete context " + context,
        () -> registry.deletions().deleteContext(context),
        wasThere -> wasThere);
    return new Response.Whole(204, ByteBuffer.allocate(0));
  }
}
