package io.barnabas.registry.api;

import io.barnabas.registry.Registry;
import io.barnabas.registry.http.HttpError;
import io.barnabas.registry.http.Response;
import io.barnabas.registry.http.Routes;
import io.barnabas.registry.http.Routes.Handler;
import io.barnabas.registry.store.RegistryException;
import io.barnabas.schema.SchemaType;
import java.util.List;
import java.util.Map;

/** The table of the registry's routes. */
public final class RegistryApi {
  public static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

  private static final String CONTEXT = "/contexts/{context}";
  private static final String VERSIONS = "/subjects/{subject}/versions";
  private static final String VERSION = VERSIONS + "/{version}";

  private RegistryApi() {}

  public static Routes routes(Registry registry) {
    ServerMetadata server = new ServerMetadata(registry);
    ContextRoutes contexts = new ContextRoutes(registry);
    Routes routes =
        new Routes()
            .get("/", _ -> Response.json(Map.of()))
            .get("/v1/metadata/id", handle(_ -> server.id()))
            .get("/v1/metadata/version", _ -> server.version())
            .get("/v1/metadata/deployment", _ -> Response.json(Map.of("attributes", List.of())))
            .delete(CONTEXT, handle(contexts::delete));
    Routes table =
        new Routes()
            .get("/contexts", handle(contexts::list))
            .get("/schemas/types", _ -> Response.json(SchemaType.values()));
    addReads(table, new SubjectReads(registry), new SchemaReads(registry));
    addWrites(table, new SubjectWrites(registry));
    addSettings(table, new ConfigRoutes(registry), new ModeRoutes(registry));
    // Adds each route twice: at the root, and under a context for clients that can select one only
    // through their base URL.
    return routes.addAll("", table).addAll(CONTEXT, table);
  }

  private static void addReads(Routes routes, SubjectReads subjects, SchemaReads schemas) {
    routes
        .get("/subjects", handle(subjects::list))
        .post("/subjects/{subject}", handle(subjects::lookUp))
        .get("/subjects/{subject}/metadata", handle(subjects::latestWithMetadata))
        .get(VERSIONS, handle(subjects::versions))
        .get(VERSION, handle(subjects::version))
        .get(VERSION + "/schema", handle(subjects::text))
        .get(VERSION + "/referencedby", handle(subjects::referencedBy))
        .post("/compatibility" + VERSIONS, handle(subjects::compatibility))
        .post("/compatibility" + VERSION, handle(subjects::compatibility))
        .get("/schemas", handle(schemas::list))
        .get("/schemas/ids/{id}", handle(schemas::byId))
        .get("/schemas/ids/{id}/schema", handle(schemas::text))
        .get("/schemas/ids/{id}/subjects", handle(schemas::subjects))
        .get("/schemas/ids/{id}/versions", handle(schemas::versions))
        .get("/schemas/guids/{guid}", handle(schemas::byGuid))
        .get("/schemas/guids/{guid}/ids", handle(schemas::idsOfGuid));
  }

  private static void addWrites(Routes routes, SubjectWrites subjects) {
    routes
        .post(VERSIONS, handle(subjects::register))
        .delete("/subjects/{subject}", handle(subjects::deleteSubject))
        .delete(VERSION, handle(subjects::deleteVersion));
  }

  private static void addSettings(Routes routes, ConfigRoutes configs, ModeRoutes modes) {
    for (String scope : new String[] {"", "/{subject}"}) {
      routes
          .get("/config" + scope, handle(configs::get))
          .put("/config" + scope, handle(configs::put))
          .delete("/config" + scope, handle(configs::delete))
          .get("/mode" + scope, handle(modes::get))
          .put("/mode" + scope, handle(modes::put))
          .delete("/mode" + scope, handle(modes::delete));
    }
  }

  private static Handler handle(Handler route) {
    return request -> {
      try {
        return route.handle(request);
      } catch (RegistryException e) {
        throw new HttpError(e.error().code(), String.valueOf(e.getMessage()));
      }
    };
  }
}
