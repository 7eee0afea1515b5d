package io.barnabas.broker.handler.group;

import static io.barnabas.broker.access.ApiPermissions.TO_SUBSCRIBE;
import static io.barnabas.config.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.AuthorizationDecisions;
import io.barnabas.broker.access.Rights;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.AsyncTopicAuthorization;
import io.barnabas.coordinator.group.HeartbeatSender;
import io.barnabas.coordinator.group.Requester;
import io.barnabas.environment.Shard;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tells coordinators who calls. */
final class Requesters {
  /**
   * Kafka's Java client, and our library, which may give no name. Both wait request.timeout.ms for
   * a heartbeat's response. librdkafka waits one heartbeat interval, and each of its bindings has a
   * name of its own, so the list is of those known to be safe.
   */
  private static final Set<String> TAKE_SHORT_INTERVALS =
      Set.of("apache-kafka-java", "barnabas", "");

  private Requesters() {}

  static Requester of(Call<?> call) {
    Rights rights = call.rights();
    return of(call, rights.areLimited() ? topic -> rights.cover(TO_SUBSCRIBE, TOPIC, topic) : null);
  }

  private static Requester of(Call<?> call, @Nullable Predicate<String> seesTopic) {
    String host = "/" + call.connection().remoteAddress().getAddress().getHostAddress();
    return new Requester(call.info().clientId(), host, call.version(), seesTopic);
  }

  /** A member that may subscribe by a pattern, whose topics a plugin decides about later. */
  static HeartbeatSender ofConsumer(Call<?> call, Supplier<Shard> coordinator) {
    AuthorizationDecisions verdicts = call.rights().verdicts();
    if (verdicts == null) {
      return ofHeartbeat(call);
    }
    Shard back = coordinator.get();
    return heartbeater(
        call, of(call, (AsyncTopicAuthorization) topics -> verdicts.describable(topics, back)));
  }

  static HeartbeatSender ofHeartbeat(Call<?> call) {
    return heartbeater(call, of(call));
  }

  private static HeartbeatSender heartbeater(Call<?> call, Requester requester) {
    String software = call.clientSoftware();
    return new HeartbeatSender(
        requester, software != null && TAKE_SHORT_INTERVALS.contains(software));
  }
}
