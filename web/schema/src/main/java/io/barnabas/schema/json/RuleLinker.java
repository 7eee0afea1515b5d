package io.barnabas.schema.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.barnabas.schema.limit.InvalidSchemaException;
import io.barnabas.schema.limit.Limits;
import io.barnabas.schema.limit.SchemaJson;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Resolves each {@code $ref} that the root can reach: within its document, in the references, or in
 * the metaschemas. There is no code here that could load anything else.
 */
public final class RuleLinker {
  private static final String BASE = "registry:/";
  private static final int MAX_IN_PLACE_DEPTH = 100;

  public record Linked(Rule root, long heapBytes) {}

  private final RuleReader reader;
  private final Map<String, Resource> byName = new HashMap<>();
  private final Map<String, Resource> byUri = new HashMap<>();
  private final Map<String, Set<Rule>> dynamicAnchors = new HashMap<>();
  private final Map<Rule, Integer> heights = new HashMap<>();
  private final Resource root;
  private int indexed;

  private RuleLinker(JsonNode document, boolean strict) throws InvalidSchemaException {
    reader = new RuleReader(strict);
    root = reader.document(document, BASE, "#", Draft.V7);
  }

  /** If {@code strict}, a pattern must be well-formed. */
  public static Linked link(JsonNode document, Map<String, String> referenced, boolean strict)
      throws InvalidSchemaException {
    RuleLinker linker = new RuleLinker(document, strict);
    for (Map.Entry<String, String> reference : new TreeMap<>(referenced).entrySet()) {
      try {
        linker.add(Resource.withoutFragment(reference.getKey()), reference.getValue());
      } catch (InvalidSchemaException e) {
        throw e.inReference(reference.getKey());
      }
    }
    return linker.link();
  }

  private Resource add(String name, String text) throws InvalidSchemaException {
    String uri = Resource.resolve(root.uri(), name);
    Resource document = reader.document(SchemaJson.read(text), uri, name + "#", root.draft());
    byName.putIfAbsent(name, document);
    byName.putIfAbsent(uri, document);
    return document;
  }

  private Linked link() throws InvalidSchemaException {
    Rule first = reader.read(root.node(), root, "#");
    List<Rule> reached = new ArrayList<>(List.of(first));
    Set<Rule> seen = new HashSet<>(reached);
    long heapBytes = 0;
    for (int i = 0; i < reached.size(); i++) {
      Rule rule = reached.get(i);
      InvalidSchemaException flaw = reader.flaws.get(rule);
      if (flaw != null) {
        throw flaw;
      }
      for (RuleReader.Reference reference : reader.references.getOrDefault(rule, List.of())) {
        rule.append("$ref", target(rule, reference));
      }
      rule.children
          .values()
          .forEach(children -> children.values().stream().filter(seen::add).forEach(reached::add));
      heapBytes += 4000 + 400L * SchemaJson.size(rule.assertions);
    }
    for (Rule rule : reached) {
      height(rule, 0);
    }
    return new Linked(first, heapBytes + 200 * reader.patternSize());
  }

  private Rule target(Rule user, RuleReader.Reference reference) throws InvalidSchemaException {
    Resource resource =
        resource(reference)
            .orElseThrow(
                () ->
                    invalid(
                        user,
                        reference,
                        "is neither in this schema nor the name of a reference; nothing is fetched"));
    String fragment = Resource.fragment(reference.target());
    if (!reference.keyword().equals("$ref") && resource.dynamicAnchors().containsKey(fragment)) {
      return dynamic(fragment)
          .orElseThrow(
              () ->
                  invalid(
                      user,
                      reference,
                      "has several possible targets, none of them in the root schema; that is not supported"));
    }
    Rule target =
        fragment.isEmpty() || fragment.startsWith("/")
            ? pointer(resource, fragment)
            : resource.anchors().get(fragment);
    if (target == null) {
      throw invalid(user, reference, "points at nothing");
    }
    return target;
  }

  private @Nullable Rule pointer(Resource resource, String pointer) throws InvalidSchemaException {
    JsonNode node = resource.node().at(pointer);
    if (node.isMissingNode()) {
      // Schema generators give ids to subschemas, but still write pointers relative to the
      // document's root.
      node = resource.document().at(pointer);
    }
    return node.isMissingNode() ? null : reader.read(node, resource, resource.location() + pointer);
  }

  private Optional<Resource> resource(RuleReader.Reference reference)
      throws InvalidSchemaException {
    String name = Resource.withoutFragment(reference.target());
    if (name.isEmpty()) {
      return Optional.of(reference.from());
    }
    index();
    String uri = Resource.resolve(reference.from().uri(), name);
    Optional<Resource> known =
        Stream.of(byUri.get(uri), byName.get(name), byName.get(uri))
            .filter(Objects::nonNull)
            .findFirst();
    Optional<String> metaschema = known.isPresent() ? Optional.empty() : Draft.metaschema(uri);
    return metaschema.isPresent() ? Optional.of(add(uri, metaschema.get())) : known;
  }

  /**
   * Resolves a dynamic anchor, for which the outermost definition wins. That definition is known in
   * advance if it is the root's, or the only one.
   */
  private Optional<Rule> dynamic(String name) {
    index();
    Set<Rule> candidates = dynamicAnchors.getOrDefault(name, Set.of());
    return Optional.ofNullable(root.dynamicAnchors().get(name))
        .or(() -> Optional.ofNullable(metaschemaAnchor(candidates)))
        .or(() -> candidates.size() == 1 ? candidates.stream().findFirst() : Optional.empty());
  }

  /**
   * Picks the metaschema's own anchor, to which all its vocabularies resolve. It is the first
   * candidate, because the metaschema is read first.
   */
  private static @Nullable Rule metaschemaAnchor(Set<Rule> candidates) {
    boolean all =
        candidates.stream()
            .allMatch(rule -> rule.location.startsWith("https://json-schema.org/draft/"));
    return all ? candidates.stream().findFirst().orElse(null) : null;
  }

  private void index() {
    for (; indexed < reader.resources.size(); indexed++) {
      Resource resource = reader.resources.get(indexed);
      byUri.putIfAbsent(resource.uri(), resource);
      resource
          .dynamicAnchors()
          .forEach(
              (name, rule) ->
                  dynamicAnchors.computeIfAbsent(name, _ -> new LinkedHashSet<>()).add(rule));
    }
  }

  /**
   * Limits nesting, and rejects a {@code $ref} cycle that does not descend into the data, because
   * validation would never end.
   */
  private int height(Rule rule, int depth) throws InvalidSchemaException {
    Integer known = heights.putIfAbsent(rule, -1);
    if (known != null && known < 0) {
      throw new InvalidSchemaException(
          "Invalid JSON schema: "
              + rule.location
              + " is in a cyclic $ref that passes no property or item");
    }
    int height = known == null ? 0 : known;
    Limits.check(depth + height, MAX_IN_PLACE_DEPTH, "nested $ref, allOf, anyOf and the like");
    if (known == null) {
      for (Map.Entry<String, Map<String, Rule>> children : rule.children.entrySet()) {
        for (Rule child :
            Rule.IN_PLACE.contains(children.getKey())
                ? children.getValue().values()
                : List.<Rule>of()) {
          height = Math.max(height, 1 + height(child, depth + 1));
        }
      }
      heights.put(rule, height);
    }
    return height;
  }

  private static InvalidSchemaException invalid(
      Rule user, RuleReader.Reference reference, String problem) {
    return new InvalidSchemaException(
        "Invalid JSON schema: the %s \"%s\" at %s %s"
            .formatted(reference.keyword(), reference.target(), user.location, problem));
  }
}
