package io.barnabas.console.access;

import static io.barnabas.config.acl.Operation.ALTER;
import static io.barnabas.config.acl.Operation.ALTER_CONFIGS;
import static io.barnabas.config.acl.Operation.CREATE;
import static io.barnabas.config.acl.Operation.DELETE;
import static io.barnabas.config.acl.Operation.DESCRIBE;
import static io.barnabas.config.acl.Operation.DESCRIBE_CONFIGS;
import static io.barnabas.config.acl.Operation.READ;
import static io.barnabas.config.acl.Operation.WRITE;
import static io.barnabas.config.acl.ResourceType.CLUSTER;
import static io.barnabas.config.acl.ResourceType.CLUSTER_NAME;
import static io.barnabas.config.acl.ResourceType.GROUP;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.console.audit.AuditSink;
import io.barnabas.console.group.OffsetReset;
import io.barnabas.console.queue.QueueRoutes;
import io.barnabas.console.registry.SubjectRoutes;
import io.barnabas.console.registry.Subjects;
import io.barnabas.console.sql.QueryRun;
import io.barnabas.console.topic.TopicChanges;
import io.barnabas.console.web.Answer;
import io.barnabas.console.web.Csv;
import io.barnabas.console.web.Request;
import io.barnabas.console.web.Routes;
import io.barnabas.observability.status.AuditEvent;
import io.barnabas.schema.SchemaReference;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks the permissions of each route: those that a client would need for the same. The console
 * itself asks brokers with the rights of a node. A route that is not named here is for
 * administrators.
 */
public record Permissions(AuditSink audit) {
  private static final String OF_TOPIC = "/api/topics/{topic}";

  private static final String OF_GROUP = "/api/groups/{group}";

  private record Need(Operation operation, ResourceType type, String name) {
    @Override
    public String toString() {
      return operation + " " + type + " " + name;
    }
  }

  /** Puts the check in front of a route's handler. */
  public Routes.Handler guard(String route, Routes.Handler handler) {
    return request -> {
      List<Need> needs = Stream.concat(onCluster(DESCRIBE), needs(route, request)).toList();
      Predicate<Need> lacks =
          need -> !request.permit().allows(need.operation(), need.type(), need.name());
      Optional<Need> lacking = needs.stream().filter(lacks).findFirst();
      return lacking.isPresent()
          ? refuse(route, request, lacking.get())
          : handler
              .answer(request)
              .onlyWhile(
                  () -> needs.stream().noneMatch(lacks),
                  request.user() + " may not read this any more");
    };
  }

  private Answer refuse(String route, Request request, Need need) {
    Need lacking =
        new Need(
            need.operation(),
            need.type(),
            request.permit().deniedName(need.operation(), need.type(), need.name()));
    audit.note(
        AuditEvent.Kind.REFUSED,
        request.user(),
        request.visitor().address(),
        lacking + " (the web console)");
    String why = request.user() + " lacks the permission " + lacking;
    // A browser does not show a page why a stream of events was refused.
    return route.matches(".*/(sql|search|live)") && !Csv.isWanted(request)
        ? new Answer.Events(events -> events.tell("failed", why))
        : Answer.refusal(403, why);
  }

  private static Stream<Need> needs(String route, Request request) {
    if (route.contains(OF_TOPIC)) {
      return ofTopic(route.replace(OF_TOPIC, "").strip(), request);
    }
    if (route.contains(OF_GROUP)) {
      return ofGroup(route.replace(OF_GROUP, "").strip(), request);
    }
    return switch (route) {
      case "GET /api/overview",
          "GET /api/features",
          "GET /api/brokers",
          "GET /api/brokers/{broker}/disks",
          "GET /api/quorum",
          "GET /api/backup",
          "GET /api/reassignments",
          "GET /api/transactions",
          "GET /api/topics",
          "GET /api/groups",
          "GET /api/queues",
          "GET /api/partitions",
          "GET /api/matches",
          "GET /api/compatibility",
          "GET /api/subjects",
          "GET /api/alerts" ->
          Stream.of();
      case "GET /api/brokers/{broker}/settings", "GET /api/quotas", "GET /api/mirrors" ->
          onCluster(DESCRIBE_CONFIGS);
      case "POST /api/brokers/{broker}/settings", "POST /api/quotas", "POST /api/compatibility" ->
          onCluster(ALTER_CONFIGS);
      case "GET /api/sql" ->
          QueryRun.topicOf(request).stream().flatMap(topic -> on(READ, TOPIC, topic));
      case "POST /api/topics" ->
          request.permit().allows(CREATE, CLUSTER, CLUSTER_NAME)
              ? Stream.of()
              : on(CREATE, TOPIC, request.body(TopicChanges.Wish.class).name());
      case "GET /api/queues/{group}" -> on(DESCRIBE, GROUP, request.name("group"));
      case "POST /api/queues/{group}/resend" ->
          toResend(request.name("group"), request.body(QueueRoutes.Resend.class));
      case "GET /api/subjects/{subject}", "GET /api/subjects/{subject}/versions/{version}" ->
          onSubject(request.name("subject"));
      case "DELETE /api/subjects/{subject}", "DELETE /api/subjects/{subject}/versions/{version}" ->
          on(DELETE, TOPIC, Subjects.topicOf(request.name("subject")));
      case "POST /api/subjects/{subject}/compatibility" ->
          on(ALTER_CONFIGS, TOPIC, Subjects.topicOf(request.name("subject")));
      case "POST /api/subjects/{subject}/check" -> toCheck(request);
      case "POST /api/subjects/{subject}/versions" ->
          Stream.concat(
              on(WRITE, TOPIC, Subjects.topicOf(request.name("subject"))), toCheck(request));
      default -> onCluster(ALTER);
    };
  }

  /** The reasons of a check may quote what the schema refers to. */
  private static Stream<Need> toCheck(Request request) {
    return Stream.concat(
            Stream.of(request.name("subject")),
            request.body(SubjectRoutes.Candidate.class).text().references().stream()
                .map(SchemaReference::subject))
        .flatMap(Permissions::onSubject);
  }

  private static Stream<Need> onSubject(String subject) {
    return on(DESCRIBE, TOPIC, Subjects.topicOf(subject));
  }

  /** A dead letter without a copy is made up from the record that it points to. */
  private static Stream<Need> toResend(String group, QueueRoutes.Resend wish) {
    return Stream.concat(
        Stream.concat(on(READ, GROUP, group), on(READ, TOPIC, wish.from())),
        wish.to().stream().flatMap(it -> Stream.concat(on(READ, TOPIC, it), on(WRITE, TOPIC, it))));
  }

  private static Stream<Need> ofGroup(String route, Request request) {
    String group = request.name("group");
    return switch (route) {
      case "GET", "GET /history", "GET /topics" -> on(DESCRIBE, GROUP, group);
      case "DELETE" -> on(DELETE, GROUP, group);
      case "DELETE /offsets/{topic}" ->
          Stream.concat(on(DELETE, GROUP, group), on(READ, TOPIC, request.name("topic")));
      case "POST /offsets" ->
          Stream.concat(
              on(READ, GROUP, group),
              on(READ, TOPIC, request.body(OffsetReset.Wish.class).topic()));
      case "POST /reset" ->
          Stream.concat(
              on(READ, GROUP, group),
              request.body(OffsetReset.OfTopics.class).topics().stream()
                  .flatMap(it -> on(READ, TOPIC, it)));
      default -> onCluster(ALTER);
    };
  }

  private static Stream<Need> ofTopic(String route, Request request) {
    String topic = request.name("topic");
    return switch (route.replace("/{partition}/{offset}", "")) {
      case "GET",
          "GET /schema",
          "GET /subjects",
          "GET /schedules",
          "GET /consumers",
          "GET /messages/consumers",
          "GET /formats" ->
          on(DESCRIBE, TOPIC, topic);
      case "GET /messages",
          "GET /messages/value",
          "GET /search",
          "GET /live",
          "GET /export",
          "GET /producers",
          "GET /scheduled",
          "GET /validation",
          "POST /formats" ->
          on(READ, TOPIC, topic);
      case "POST /messages", "POST /import", "GET /import", "DELETE /import", "DELETE /scheduled" ->
          on(WRITE, TOPIC, topic);
      case "POST /messages/resend" ->
          Stream.concat(on(READ, TOPIC, topic), on(WRITE, TOPIC, topic));
      case "POST /messages/copy" ->
          Stream.concat(on(READ, TOPIC, topic), on(WRITE, TOPIC, request.body(String.class)));
      case "GET /defaults" -> on(DESCRIBE_CONFIGS, TOPIC, topic);
      case "POST /partitions" -> on(ALTER, TOPIC, topic);
      case "POST /settings", "POST /schema", "DELETE /schema" -> on(ALTER_CONFIGS, TOPIC, topic);
      case "DELETE", "POST /empty" -> on(DELETE, TOPIC, topic);
      default -> onCluster(ALTER);
    };
  }

  private static Stream<Need> onCluster(Operation operation) {
    return on(operation, CLUSTER, CLUSTER_NAME);
  }

  private static Stream<Need> on(Operation operation, ResourceType type, String name) {
    return Stream.of(new Need(operation, type, Objects.requireNonNullElse(name, "")));
  }
}
