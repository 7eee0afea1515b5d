package io.barnabas.broker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.coordinator.group.GroupCoordinator;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.controller.Controller;
import io.barnabas.plugin.Plugins;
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

/** An advertised version promises its fields: some class of the server has to call each getter. */
class RequestFieldsTest {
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
    Set<String> called = new HashSet<>();
    for (Class<?> member : SERVER) {
      addGettersCalledInModuleOf(member, called);
    }
    Set<String> unread = new TreeSet<>();
    for (ApiRow<?> row :
        Stream.concat(ServedApis.ofBrokers().stream(), ServedApis.ofControllers().stream())
            .toList()) {
      addUnread(Class.forName(MESSAGES + row.key().apiName() + "Request"), called, unread);
    }

    assertThat(unread).as("see unread-fields.txt").containsExactlyInAnyOrderElementsOf(listed());
  }

  /** The fields within an unread field are not named again. */
  private static void addUnread(Class<?> message, Set<String> called, Set<String> unread) {
    for (Field field : message.getDeclaredFields()) {
      if (Modifier.isStatic(field.getModifiers())
          || field.getName().equals("unknownTaggedFields")) {
        continue;
      }
      String name = message.getName() + "." + field.getName();
      Type type =
          field.getGenericType() instanceof ParameterizedType list
              ? list.getActualTypeArguments()[0]
              : field.getType();
      if (!called.contains(name)) {
        unread.add(name.substring(MESSAGES.length()).replace('$', '.'));
      } else if (type instanceof Class<?> part && part.getName().startsWith(MESSAGES)) {
        addUnread(part, called, unread);
      }
    }
  }

  private static void addGettersCalledInModuleOf(Class<?> member, Set<String> called)
      throws IOException, URISyntaxException {
    Path module = Path.of(member.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (FileSystem jar = Files.isDirectory(module) ? null : FileSystems.newFileSystem(module);
        Stream<Path> files = Files.walk(jar == null ? module : jar.getPath("/"))) {
      for (Path file : files.filter(it -> it.toString().endsWith(".class")).toList()) {
        for (PoolEntry entry : ClassFile.of().parse(file).constantPool()) {
          if (entry instanceof MethodRefEntry call && call.type().stringValue().startsWith("()")) {
            called.add(call.owner().asInternalName().replace('/', '.') + "." + call.name());
          }
        }
      }
    }
  }

  /** Each paragraph is a reason, in lines that begin with #, and then its fields. */
  private static Set<String> listed() throws IOException {
    try (var file = RequestFieldsTest.class.getResourceAsStream("/unread-fields.txt")) {
      String text = new String(file.readAllBytes(), UTF_8);
      assertThat(text.split("\\R\\R", -1)).allMatch(it -> it.startsWith("# "), "has a reason");
      return text.lines()
          .filter(it -> !it.isBlank() && !it.startsWith("#"))
          .collect(toCollection(TreeSet::new));
    }
  }
}
