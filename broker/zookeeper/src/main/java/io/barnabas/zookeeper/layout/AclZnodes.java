package io.barnabas.zookeeper.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourcePattern;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.primitive.Uuid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads and writes the ACLs as Kafka's {@code AclAuthorizer} keeps them: a znode for each resource.
 */
record AclZnodes(Mirror mirror) {
  static final String LITERAL = "/kafka-acl";
  static final String EXTENDED = "/kafka-acl-extended";

  private enum Permission {
    ALLOW,
    DENY
  }

  private static String folder(ResourceType type, boolean isPrefix) {
    return (isPrefix ? EXTENDED + "/prefixed" : LITERAL) + "/" + spelled(type);
  }

  static String path(ResourcePattern resource) {
    return folder(resource.type(), resource.isPrefix()) + "/" + resource.name();
  }

  void read(Consumer<Message> sink) {
    for (ResourceType type : ResourceType.values()) {
      for (boolean isPrefix : List.of(false, true)) {
        for (String name : mirror.descendants(folder(type, isPrefix))) {
          ResourcePattern resource = new ResourcePattern(type, name, isPrefix);
          mirror.json(path(resource)).at("acls").elements().stream()
              .map(entry -> acl(resource, entry))
              .forEach(acl -> sink.accept(acl.toRecord(idOf(acl))));
        }
      }
    }
  }

  private static Acl acl(ResourcePattern resource, Json entry) {
    return new Acl(
        resource,
        entry.value("principal", Principal::parse),
        entry.value("host", HostPattern::of),
        entry.value("operation", name -> named(Operation.values(), name)),
        entry.value("permissionType", name -> named(Permission.values(), name))
            == Permission.ALLOW);
  }

  /** Znodes have no ids of ACLs; every controller is to come to the same ones. */
  private static Uuid idOf(Acl acl) {
    return Uuid.of(UUID.nameUUIDFromBytes((path(acl.resource()) + entry(acl)).getBytes(UTF_8)));
  }

  void write(Acls before, Acls after, Edits edits) {
    if (before.equals(after)) {
      return;
    }
    Map<String, List<Acl>> byPath = new TreeMap<>();
    before.byId().values().forEach(acl -> byPath.put(path(acl.resource()), new ArrayList<>()));
    after
        .byId()
        .values()
        .forEach(
            acl -> byPath.computeIfAbsent(path(acl.resource()), _ -> new ArrayList<>()).add(acl));
    byPath.forEach(
        (path, acls) -> {
          String text = text(acls);
          // A name with a slash makes one resource's znode the parent of another's.
          if (acls.isEmpty() && mirror.children(path).isEmpty()) {
            edits.delete(path);
          } else if (!text.equals(mirror.text(path))) {
            edits.put(path, text);
          }
        });
  }

  private static String text(List<Acl> acls) {
    return Json.ofVersion(1)
        .putPOJO(
            "acls",
            acls.stream()
                .map(AclZnodes::entry)
                .sorted(Comparator.comparing(Object::toString))
                .toList())
        .toString();
  }

  private static Map<String, String> entry(Acl acl) {
    return new TreeMap<>(
        Map.of(
            "principal",
            acl.principal().toString(),
            "host",
            acl.host().text(),
            "operation",
            spelled(acl.operation()),
            "permissionType",
            spelled(acl.allows() ? Permission.ALLOW : Permission.DENY)));
  }

  /** {@code CLUSTER_ACTION} is spelled {@code ClusterAction}. */
  private static String spelled(Enum<?> constant) {
    return Arrays.stream(constant.name().split("_"))
        .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }

  private static <E extends Enum<E>> E named(E[] constants, String name) {
    return Arrays.stream(constants)
        .filter(it -> spelled(it).equalsIgnoreCase(name))
        .findFirst()
        .orElseThrow(IllegalArgumentException::new);
  }
}
