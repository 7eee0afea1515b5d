package io.barnabas.console.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.observability.status.Permit;
import io.barnabas.schema.decode.DecoderCache;
import io.barnabas.schema.decode.SchemaId;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests schema lookups and their cache against a stub registry with injected failures. */
class SchemaLookupsTest {
  private static final String FOUND = "found";
  private static final String SCHEMA = "{'schema':'\\'int\\''}";

  @AutoClose private final StubRegistry registry = new StubRegistry();
  private final RegistryClient client = registry.client();
  private DecoderCache cache = new DecoderCache(client, 1 << 20, registry);

  SchemaLookupsTest() throws IOException {
    registry.on("/schemas/ids/1", 200, SCHEMA);
  }

  private SchemaLookups request(Permit permit) {
    return new SchemaLookups(client, cache, permit, registry);
  }

  private static String find(SchemaLookups lookups, int id) {
    return lookups.find(new SchemaId.Numeric(id)) instanceof SchemaLookups.Missing(String reason)
        ? reason
        : FOUND;
  }

  private String find(int id) {
    return find(request(Permit.EVERYTHING), id);
  }

  @Test
  void binaryDataThatLooksLikeManyIdsCostsFewRequests() {
    SchemaLookups lookups = request(Permit.EVERYTHING);
    assertThat(find(lookups, 1)).isEqualTo(FOUND);
    for (int id = 100; id < 1_000; id++) {
      assertThat(find(lookups, id)).isNotEqualTo(FOUND);
      assertThat(find(lookups, 100)).isEqualTo("schema 100 is not in the registry");
    }
    assertThat(registry.asked).hasSize(1 + SchemaLookups.MAX_FAILURES);
    assertThat(find(lookups, 999)).contains("was not looked up");
    assertThat(find(lookups, 1)).isEqualTo(FOUND);

    registry.on("/schemas/ids/100", 200, SCHEMA);
    lookups.renew();
    assertThat(find(lookups, 100)).isEqualTo(FOUND);
  }

  @Test
  void aSlowRegistryIsGivenUpOn() {
    SchemaLookups lookups = request(Permit.EVERYTHING);
    for (int id = 2; id <= 3; id++) {
      registry.on(
          "/schemas/ids/" + id,
          it -> {
            registry.pass(Duration.ofSeconds(10));
            StubRegistry.respond(it, 200, SCHEMA);
          });
      assertThat(find(lookups, id)).isEqualTo(FOUND);
    }
    assertThat(find(lookups, 1)).contains("has taken 10 s");
  }

  @Test
  void aCachedSchemaOutlivesAnOutageButNotItsDeletion() {
    assertThat(find(1)).isEqualTo(FOUND);
    assertThat(find(1)).isEqualTo(FOUND);
    assertThat(registry.asked).hasSize(1);

    registry.on("/schemas/ids/1", 503, "");
    registry.pass(Duration.ofMinutes(2));
    assertThat(find(1)).isEqualTo(FOUND);

    registry.on("/schemas/ids/1", 404, "{'error_code':40403}");
    registry.pass(Duration.ofMinutes(2));
    assertThat(find(1)).contains("not in the registry");
  }

  @Test
  void aFullCacheKeepsTheLastSchema() {
    cache = new DecoderCache(client, 1, registry);
    registry.on("/schemas/ids/2", 200, SCHEMA);
    assertThat(find(1)).isEqualTo(find(2)).isEqualTo(FOUND);
    assertThat(cache.cached(new SchemaId.Numeric(1))).isEmpty();
    assertThat(cache.cached(new SchemaId.Numeric(2))).isPresent();
  }

  @Test
  void aReferenceThatIsUnavailableDoesNotMakeASchemaInvalid() {
    registry.on(
        "/schemas/ids/2",
        200,
        "{'schema':'[\\'null\\',\\'F\\']','references':[{'name':'F','subject':'f','version':3}]}");
    assertThat(find(2)).contains("is invalid");
    registry.on("/subjects/f/versions/3", 503, "");
    assertThat(find(2)).contains("is unavailable", "HTTP 503");
    registry.on(
        "/subjects/f/versions/3",
        200,
        "{'schema':'{\\'type\\':\\'fixed\\',\\'name\\':\\'F\\',\\'size\\':1}'}");
    assertThat(find(2)).isEqualTo(FOUND);
  }

  @Test
  void evenACachedSchemaNeedsASubjectThatTheVisitorMayDescribe() {
    Permit ofOrders = (_, _, name) -> name.equals("orders");
    assertThat(find(1)).isEqualTo(FOUND);
    registry.on("/schemas/ids/1/subjects", 200, "['wages-value']");
    assertThat(find(request(ofOrders), 1)).contains("no subject that you may describe");
    registry.on("/schemas/ids/1/subjects", 503, "");
    assertThat(find(request(ofOrders), 1)).contains("is unavailable");
    registry.on("/schemas/ids/1/subjects", 200, "['wages-value','orders-key']");
    assertThat(find(request(ofOrders), 1)).isEqualTo(FOUND);

    UUID guid = new UUID(1, 2);
    registry.on("/schemas/guids/" + guid, 200, SCHEMA);
    registry.on("/schemas/guids/" + guid + "/ids", 200, "[{'context':'.','id':1}]");
    assertThat(request(ofOrders).find(new SchemaId.Guid(guid)))
        .isInstanceOf(SchemaLookups.Found.class);
    assertThat(request(Permit.NOTHING).find(new SchemaId.Guid(guid)))
        .isInstanceOf(SchemaLookups.Missing.class);
  }

  @Test
  void anIdAndItsReferencesAreAskedForInTheContextOfTheSubject() {
    String outer = "{'schema':'\\'F\\'','references':[{'name':'F','subject':'f','version':1}]%s}";
    UUID guid = new UUID(3, 4);
    registry.on("/schemas/ids/2", 200, outer.formatted(",'subject':':.eu:orders-value'"));
    registry.on("/schemas/ids/2/subjects", 200, "[':.eu:orders-value']");
    registry.on("/schemas/guids/" + guid, 200, outer.formatted(""));
    registry.on("/schemas/guids/" + guid + "/ids", 200, "[{'context':'.eu','id':2}]");
    registry.on(
        "/subjects/%3A.eu%3Af/versions/1",
        200, "{'schema':'{\\'type\\':\\'fixed\\',\\'name\\':\\'F\\',\\'size\\':1}'}");

    for (SchemaId id :
        List.of(new SchemaId.Numeric(2).under("orders-value"), new SchemaId.Guid(guid))) {
      assertThat(request(Permit.EVERYTHING).find(id)).isInstanceOf(SchemaLookups.Found.class);
      assertThat(request(Permit.NOTHING).find(id)).isInstanceOf(SchemaLookups.Missing.class);
    }
    assertThat(registry.asked)
        .contains(
            "/schemas/ids/2?subject=orders-value",
            "/schemas/ids/2/subjects?deleted=true&subject=%3A.eu%3A");
  }
}
