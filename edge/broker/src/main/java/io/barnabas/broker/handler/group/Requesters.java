package io.barnabas.broker.handler.group;

import static io.barnabas.metadata.acl.Operation.DESCRIBE;
import static io.barnabas.metadata.acl.ResourceType.TOPIC;

import io.barnabas.broker.access.Rights;
import io.barnabas.broker.request.Call;
import io.barnabas.coordinator.group.Heartbeater;
import io.barnabas.coordinator.group.Requester;
import java.net.InetAddress;
import java.util.Set;

/** Tells coordinators who calls. */
final class Requesters {
  /**
   * Kafka's Java client, and our library, which gives no name. Both wait request.timeout.ms for a
   * heartbeat's response. librdkafka waits one heartbeat interval, and each of its bindings has a
   * name of its own, so the list is of those known to be safe.
   */
  private static final Set<String> TAKE_SHORT_INTERVALS = Set.of("apache-kafka-java", "");

  private Requesters() {}

  static Requester of(Call<?> call) {
    InetAddress address = call.connection().remoteAddress().getAddress();
    String host = "/" + address.getHostAddress();
    Rights rights = call.rights();
    return new Requester(
        call.info().clientId(),
        host,
        call.version(),
        rights.areLimited() ? topic -> rights.cover(DESCRIBE, TOPIC, topic) : null);
  }

  static Heartbeater ofHeartbeat(Call<?> call) {
    String software = call.clientSoftware();
    return new Heartbeater(of(call), software != null && TAKE_SHORT_INTERVALS.contains(software));
  }
}
