package io.barnabas.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.BrokerConfig;
import io.barnabas.coordinator.group.assembly.GroupCoordinator;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.Throttled;
import io.barnabas.protocol.message.ProduceRequest;
import io.barnabas.quorum.QuorumStore;
import io.barnabas.replication.Brokers;
import io.barnabas.zookeeper.feed.FeedReader;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that every field of an advertised API version is implemented: some server class must call
 * each request getter and each response setter.
 */
class MessageFieldsTest {
  private static final String MESSAGES = ProduceRequest.class.getPackageName() + ".";

  /** One class of each module that handles requests. */
  private static final List<Class<?>> SERVER =
      List.of(
          ServedApis.class,
          GroupCoordinator.class,
          Controller.class,
          BrokerConfig.class,
          Brokers.class,
          QuorumStore.class,
          Plugins.class,
          FeedReader.class);

  @Test
  void everyFieldOfAServedRequestIsReadOrListedWithAReason() throws Exception {
    assertThat(unusedFieldsOf("Request", 0))
        .containsExactlyInAnyOrderElementsOf(listedIn("unread-fields.txt"));
  }

  @Test
  void everyFieldOfAServedResponseIsSetOrListedWithAReason() throws Exception {
    assertThat(unusedFieldsOf("Response", 1))
        .containsExactlyInAnyOrderElementsOf(listedIn("unset-fields.txt"));
  }

  private static Set<String> unusedFieldsOf(String kind, int parameters) throws Exception {
    Set<String> called = new HashSet<>();
    for (Class<?> member : SERVER) {
      addCallsInModuleOf(member, parameters, called);
    }
    Set<String> unused = new TreeSet<>();
    for (ApiRow<?> row :
        Stream.concat(ServedApis.ofBrokers().stream(), ServedApis.ofControllers().stream())
            .toList()) {
      addUnused(Class.forName(MESSAGES + row.key().apiName() + kind), called, unused);
    }
    return unused;
  }

  /** The nested fields of an unused field are not listed separately. */
  private static void addUnused(Class<?> message, Set<String> called, Set<String> unused) {
    for (Field field : message.getDeclaredFields()) {
      // The dispatcher sets the throttle time through an interface.
      if (Modifier.isStatic(field.getModifiers())
          || (field.getName().equals("throttleTimeMs") && Throttled.class.isAssignableFrom(message))
          || field.getName().equals("unknownTaggedFields")) {
        continue;
      }
      String name = message.getName() + "." + field.getName();
      Type type =
          field.getGenericType() instanceof ParameterizedType list
              ? list.getActualTypeArguments()[0]
              : field.getType();
      if (!called.contains(name)) {
        unused.add(name.substring(MESSAGES.length()).replace('$', '.'));
      } else if (type instanceof Class<?> part && part.getName().startsWith(MESSAGES)) {
        addUnused(part, called, unused);
      }
    }
  }

  private static void addCallsInModuleOf(Class<?> member, int parameters, Set<String> called)
      throws IOException, URISyntaxException {
    Path module = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module);
        Stream<Path> files = Files.walk(jar == null ? module : jar.getPath("/"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof MethodRefEntry call
              && call.typeSymbol().parameterCount() == parameters) {
            called.add(call.owner().asInternalName().replace('/', '.') + "." + call.name());
          }
        }
      }
    }
  }

  /**
   * Each paragraph of the file has a reason, in lines that start with #, followed by field names.
   */
  private static Set<String> listedIn(String name) throws IOException {
    try (var file = MessageFieldsTest.class.getResourceAsStream("/" + name)) {
      String text = new String(file.readAllBytes(), UTF_8);
      assertThat(text.split("\\R\\R", -1)).allMatch(it -> it.startsWith("# "), "has a reason");
      return text.lines()
          .filter(it -> !it.isBlank() && !it.startsWith("#"))
          .collect(toCollection(TreeSet::new));
    }
  }
}
