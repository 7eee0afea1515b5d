package io.barnabas.broker.health;

import io.barnabas.broker.metrics.MetricTypes;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.Listener;
import io.barnabas.config.OpenListeners;
import io.barnabas.network.tls.TlsContext;
import io.barnabas.observability.certificate.CertificateStatus;
import io.barnabas.observability.metrics.MetricSource;
import io.barnabas.observability.metrics.MetricWriter;
import io.barnabas.observability.status.TaskStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Reports on the certificates that a node's listeners present now. Any thread.
 *
 * @param contexts by the name of a listener; empty for one without TLS
 */
public record Certificates(BrokerConfig config, Function<String, Optional<TlsContext>> contexts)
    implements MetricSource {
  public List<CertificateStatus> all() {
    return Stream.concat(
            config.listeners().bound().stream(), config.listeners().controllers().stream())
        .flatMap(it -> statusOf(it).stream())
        .toList();
  }

  private Optional<CertificateStatus> statusOf(Listener listener) {
    return contexts
        .apply(listener.name())
        .filter(TlsContext::canListen)
        .map(it -> CertificateStatus.of(listener.name(), it.certificationPaths(), Instant.now()));
  }

  /** Why no client can connect. The inter-broker listener counts only if there is no other. */
  public Optional<String> whyUnreachable() {
    List<Listener> all =
        config.cluster().isBroker() ? config.listeners().bound() : config.listeners().controllers();
    List<Listener> ofClients =
        all.stream()
            .filter(
                it -> all.size() == 1 || !it.name().equalsIgnoreCase(config.interBrokerListener()))
            .toList();
    return !ofClients.isEmpty() && ofClients.stream().allMatch(this::refusesAll)
        ? Optional.of("the certificate has expired, or is not valid yet")
        : Optional.empty();
  }

  private boolean refusesAll(Listener listener) {
    return !OpenListeners.isKeptOpen(config, listener.protocol())
        && statusOf(listener).filter(it -> !it.isUsable()).isPresent();
  }

  /** Lines of a {@link TaskStatus}. */
  public List<String> findings() {
    return all().stream()
        .filter(it -> it.isExpiring() || !it.isUsable())
        .map(
            it ->
                it.isUsable() && !it.hasExpired() ? TaskStatus.RISK + it.sentence() : it.sentence())
        .toList();
  }

  @Override
  public void writeTo(MetricWriter out) {
    List<CertificateStatus> all = all();
    for (CertificateStatus it : all) {
      out.gauge(
          MetricTypes.CERTIFICATE, "SecondsLeft", it.left().toSeconds(), "listener", it.listener());
    }
    for (CertificateStatus it : all) {
      out.gauge(
          MetricTypes.CERTIFICATE, "Expiring", it.isExpiring() ? 1 : 0, "listener", it.listener());
    }
  }
}
