package io.barnabas.client;

import io.barnabas.protocol.NearestName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Knows the names of Kafka's client settings. Those that have no meaning here, as the intervals of
 * Kafka's own metrics, are accepted all the same, so that settings can be taken over as they are.
 */
final class KnownSettings {
  private static final Set<String> NAMES =
      Set.of(
          """
          acks allow.auto.create.topics auto.commit.interval.ms auto.offset.reset batch.size
          producer.create.topics
          bootstrap.controllers bootstrap.patience.ms bootstrap.resolve.timeout.ms
          bootstrap.servers buffer.memory buffer.memory.allocation.strategy check.crcs
          client.dns.lookup client.id client.rack compression.gzip.level compression.lz4.level
          compression.type compression.zstd.level config.providers connections.max.idle.ms
          default.api.timeout.ms delivery.timeout.ms enable.auto.commit enable.idempotence
          enable.metrics.push exclude.internal.topics fetch.max.bytes fetch.max.wait.ms
          fetch.min.bytes group.id group.instance.id group.protocol group.remote.assignor
          heartbeat.interval.ms interceptor.classes isolation.level key.deserializer
          key.serializer linger.ms max.block.ms max.in.flight.requests.per.connection
          max.partition.fetch.bytes max.poll.interval.ms max.poll.records max.request.size
          metadata.cluster.check.enable metadata.max.age.ms metadata.max.idle.ms
          metadata.recovery.rebootstrap.trigger.ms metadata.recovery.strategy metric.reporters
          metrics.num.samples metrics.recording.level metrics.sample.window.ms
          partition.assignment.strategy partitioner.adaptive.partitioning.enable
          partitioner.availability.timeout.ms partitioner.class partitioner.ignore.keys
          partitioner.rack.aware rebalance.timeout.ms receive.buffer.bytes reconnect.backoff.max.ms
          reconnect.backoff.ms request.timeout.ms retries retry.backoff.max.ms retry.backoff.ms
          sasl.client.callback.handler.class sasl.jaas.config sasl.kerberos.kinit.cmd
          sasl.kerberos.min.time.before.relogin sasl.kerberos.service.name
          sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor
          sasl.login.callback.handler.class sasl.login.class sasl.login.connect.timeout.ms
          sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds
          sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor
          sasl.login.refresh.window.jitter sasl.login.retry.backoff.max.ms
          sasl.login.retry.backoff.ms sasl.mechanism sasl.oauthbearer.allow.unverified.audience
          sasl.oauthbearer.allow.unverified.issuer sasl.oauthbearer.assertion.algorithm
          sasl.oauthbearer.assertion.claim.aud sasl.oauthbearer.assertion.claim.exp.seconds
          sasl.oauthbearer.assertion.claim.iss sasl.oauthbearer.assertion.claim.jti.include
          sasl.oauthbearer.assertion.claim.nbf.seconds sasl.oauthbearer.assertion.claim.sub
          sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
          sasl.oauthbearer.assertion.private.key.passphrase
          sasl.oauthbearer.assertion.template.file sasl.oauthbearer.client.credentials.client.id
          sasl.oauthbearer.client.credentials.client.secret sasl.oauthbearer.clock.skew.seconds
          sasl.oauthbearer.expected.audience sasl.oauthbearer.expected.issuer
          sasl.oauthbearer.header.urlencode sasl.oauthbearer.jwks.endpoint.refresh.ms
          sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
          sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.url
          sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.jwt.validator.class
          sasl.oauthbearer.scope sasl.oauthbearer.scope.claim.name sasl.oauthbearer.sub.claim.name
          sasl.oauthbearer.token.endpoint.url security.protocol security.providers
          send.buffer.bytes session.timeout.ms share.acknowledgement.mode share.acquire.mode
          socket.connection.setup.timeout.max.ms socket.connection.setup.timeout.ms
          ssl.cipher.suites ssl.enabled.protocols ssl.endpoint.identification.algorithm
          ssl.engine.factory.class ssl.key.password ssl.keymanager.algorithm
          ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location
          ssl.keystore.password ssl.keystore.type ssl.protocol ssl.provider
          ssl.secure.random.implementation ssl.trustmanager.algorithm ssl.truststore.certificates
          ssl.truststore.location ssl.truststore.password ssl.truststore.type
          transaction.timeout.ms transaction.two.phase.commit.enable transactional.id
          value.deserializer value.serializer
          """
              .strip()
              .split("\\s+"));

  private static final Pattern WITHOUT_EFFECT =
      Pattern.compile(
          "(send|receive)\\.buffer\\.bytes|reconnect\\..*|socket\\..*|connections\\.max\\.idle\\.ms|client\\.dns\\.lookup"
              + "|check\\.crcs|exclude\\.internal\\.topics|metadata\\.(recovery|max\\.idle).*|metrics\\..*"
              + "|partitioner\\.(adaptive|availability|rack).*|transaction\\.two\\.phase.*");

  private KnownSettings() {}

  static List<String> withoutEffect(ClientProperties settings) {
    return settings.values().keySet().stream()
        .filter(NAMES::contains)
        .filter(WITHOUT_EFFECT.asMatchPredicate())
        .sorted()
        .toList();
  }

  /**
   * Refuses a name that looks like a known one. Others may be meant for somebody else, as for a
   * serializer.
   *
   * @throws ClientException that says what was probably meant
   */
  static void check(ClientProperties settings) {
    if (!settings.text("interceptor.classes", "").isBlank()) {
      throw new ClientException(
          "interceptor.classes names classes for Kafka's interfaces: use barnabas-kafka-clients, or call intercepted(...) of the producer or consumer");
    }
    misspellings(settings)
        .forEach(
            (name, nearest) -> {
              throw new ClientException(
                  "there is no setting '%s'; did you mean '%s'?".formatted(name, nearest));
            });
  }

  static Map<String, String> misspellings(ClientProperties settings) {
    Map<String, String> found = new TreeMap<>();
    for (String name : settings.values().keySet()) {
      if (!NAMES.contains(name)) {
        NearestName.among(NAMES, name).ifPresent(nearest -> found.put(name, nearest));
      }
    }
    return found;
  }
}
