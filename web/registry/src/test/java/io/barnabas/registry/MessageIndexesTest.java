package io.barnabas.registry;

import static io.barnabas.registry.RegistryCalls.body;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import io.barnabas.schema.ProtobufSchema;
import io.barnabas.schema.ReferenceResolver;
import io.barnabas.schema.SchemaParser;
import io.barnabas.schema.SchemaText;
import io.barnabas.schema.SchemaType;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests on generated Protobuf files that a fetched schema has each message at the index path that
 * its serializer uses.
 */
@Tag("slow")
class MessageIndexesTest {
  private static final int FILES = 25;
  private static final Pattern BRACE = Pattern.compile("(?:message (\\w+) )?\\{|}");
  private static final Pattern MAP = Pattern.compile("map<string, string> f(\\d+) = \\d+;");
  private static final String DECLARED =
      "repeated F$1Entry f$1 = $1; message F$1Entry {"
          + " option map_entry = true; string key = 1; string value = 2; }";

  private static RegistryNode node;
  private static RegistryCalls api;

  enum Normalize {
    NEVER,
    BY_CONFIG,
    BY_REQUEST
  }

  @BeforeAll
  static void start(@TempDir Path folder) {
    node = new RegistryNode(folder, Map.of());
    api = node.serve(RegistryNode.DEFAULTS);
    api.put("/config", "{'compatibility':'NONE'}").json();
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /**
   * All variants of a file are registered under one subject, where the registry could confuse them.
   */
  @ParameterizedTest
  @EnumSource
  void everyMessageKeepsItsIndexPath(Normalize normalize) throws Exception {
    api.put("/config", "{'normalize':%s}".formatted(normalize == Normalize.BY_CONFIG)).json();
    boolean isAsked = normalize == Normalize.BY_REQUEST;
    int shifted = 0;
    for (int seed = 0; seed < FILES; seed++) {
      Random random = new Random(seed);
      String implied = "syntax = 'proto3'; " + message("A", 2, random) + message("B", 1, random);
      String declared = MAP.matcher(implied).replaceAll(DECLARED);
      String mixed = MAP.matcher(implied).replaceAll(_ -> random.nextBoolean() ? DECLARED : "$0");
      String path = "/subjects/%s-%d/versions?normalize=%s".formatted(normalize, seed, isAsked);
      // When the Java serializer requests normalization, its indexes skip declared map entries.
      UnaryOperator<String> counted = text -> isAsked ? implied : text;
      for (String text : List.of(implied, declared, mixed)) {
        assertKept(path, text, pathsInText(counted.apply(text)));
      }
      assertKept(path, compiled(implied), pathsInText(declared));
      shifted += pathsInText(implied).equals(pathsInText(declared)) ? 0 : 1;
    }
    assertThat(shifted).isGreaterThan(FILES / 2);
  }

  /**
   * With schema.format=serialized, the Java serializer sends a descriptor but still skips map
   * entries in its indexes.
   */
  @Test
  void javasSerializerIsToldFromOthersThatSendDescriptors() throws Exception {
    String text = "syntax = 'proto3'; message A { map<string, string> f1 = 1; message B {} }";
    // URLConnection sends the same kind of User-Agent as the Java serializer.
    URLConnection java =
        URI.create(api.url() + "/subjects/java/versions?normalize=true").toURL().openConnection();
    java.setRequestProperty("Content-Type", "application/json");
    java.setDoOutput(true);
    java.getOutputStream()
        .write(body(compiled(text), "'schemaType':'PROTOBUF'").toString().getBytes(UTF_8));
    java.getInputStream().close();

    assertThat(pathsInText(api.get("/subjects/java/versions/1/schema").body()))
        .isEqualTo(pathsInText(text));
  }

  private static void assertKept(String path, String schema, Map<String, String> expected)
      throws Exception {
    int id = api.post(path, body(schema, "'schemaType':'PROTOBUF'")).id();
    String fetch = "/schemas/ids/" + id + "/schema";
    assertThat(pathsInText(api.get(fetch).body())).as("text of %s", schema).isEqualTo(expected);
    byte[] descriptor = Base64.getDecoder().decode(api.get(fetch + "?format=serialized").body());
    Map<String, String> found = new TreeMap<>();
    collect(FileDescriptorProto.parseFrom(descriptor).getMessageTypeList(), "", found);
    assertThat(found).as("descriptor of %s", schema).isEqualTo(expected);
  }

  private static String message(String name, int depth, Random random) {
    List<String> members = new ArrayList<>();
    for (int n = 1; n <= 6; n++) {
      members.add(
          switch (random.nextInt(depth == 0 ? 4 : 6)) {
            case 0 -> "int32 f%d = %<d;".formatted(n);
            case 1 -> "oneof o%d { bool f%<d = %<d; }".formatted(n);
            case 2 -> "enum E%d { V%<d = 0; }".formatted(n);
            case 3 -> "map<string, string> f%d = %<d;".formatted(n);
            default -> message(name + n, depth - 1, random);
          });
    }
    Collections.shuffle(members, random);
    return "message " + name + " { " + String.join(" ", members) + " } ";
  }

  private static String compiled(String text) throws Exception {
    var source = new SchemaText(SchemaType.PROTOBUF, text, List.of());
    var schema = (ProtobufSchema) SchemaParser.parse(source, ReferenceResolver.NONE);
    return Base64.getEncoder().encodeToString(schema.descriptor().toProto().toByteArray());
  }

  /** Computes the index path of each declared message, without using the parser under test. */
  private static Map<String, String> pathsInText(String text) {
    record Scope(String path, List<String> messages) {}
    Map<String, String> paths = new TreeMap<>();
    Deque<Scope> open = new ArrayDeque<>(List.of(new Scope("", new ArrayList<>())));
    for (Matcher brace = BRACE.matcher(text); brace.find(); ) {
      if (brace.group().equals("}")) {
        open.pop();
        continue;
      }
      String path = open.element().path() + "/" + open.element().messages().size();
      if (brace.group(1) != null) {
        open.element().messages().add(brace.group(1));
        paths.put(brace.group(1), path);
      }
      open.push(new Scope(path, new ArrayList<>()));
    }
    paths.keySet().removeIf(name -> name.endsWith("Entry"));
    return paths;
  }

  private static void collect(List<DescriptorProto> types, String path, Map<String, String> into) {
    for (int i = 0; i < types.size(); i++) {
      if (!types.get(i).getOptions().getMapEntry()) {
        into.put(types.get(i).getName(), path + "/" + i);
        collect(types.get(i).getNestedTypeList(), path + "/" + i, into);
      }
    }
  }
}
