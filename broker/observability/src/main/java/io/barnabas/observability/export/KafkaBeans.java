package io.barnabas.observability.export;

import io.barnabas.environment.Defects;
import io.barnabas.environment.real.BlockingTask;
import io.barnabas.observability.metrics.MetricType;
import io.barnabas.observability.metrics.Samples;
import io.barnabas.observability.status.ObservedBroker;
import io.barnabas.observability.status.PartitionFigures;
import io.barnabas.observability.status.RequestFigures;
import io.barnabas.observability.status.ShareFigures;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an MBean for each metric, with Kafka's names and attributes. They are renewed every five
 * seconds, which is also the step of Kafka's averages.
 */
public final class KafkaBeans implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(KafkaBeans.class);

  /** What needs no quotes in a name, as Kafka decides it. */
  private static final Pattern PLAIN = Pattern.compile("[\\w\\-% \\t.]*");

  private final ObservedBroker broker;
  private final MBeanServer server = ManagementFactory.getPlatformMBeanServer();
  private final Map<String, MetricBean> beans = new HashMap<>();
  private final BlockingTask renewals;
  private boolean isClosed;

  private KafkaBeans(ObservedBroker broker) {
    this.broker = broker;
    Defects.guard(this::renew);
    long stepMs = MovingRate.STEP_SECONDS * 1000L;
    Thread.Builder threads = Thread.ofPlatform().daemon().name("mbeans");
    renewals = new BlockingTask(threads, "MBean renewal", stepMs, stepMs, this::renew);
  }

  /** Registers the MBeans of a broker, and renews them from now on. */
  public static KafkaBeans start(ObservedBroker broker) {
    return new KafkaBeans(broker);
  }

  private synchronized void renew() {
    if (isClosed) {
      return;
    }
    Renewal renewal = new Renewal();
    KafkaMetrics.tell(broker.figures(), renewal);
    ShareFigures shares = broker.shares();
    if (!shares.equals(ShareFigures.NONE)) {
      new ShareMetrics(shares, renewal).tell();
    }
    renewal.removeOthers();
  }

  /** One round: what is told is there afterwards, and nothing else. */
  private final class Renewal implements MetricSink {
    private final Map<String, MetricBean> told = new HashMap<>();
    private String prefix = "";

    @Override
    public void begin(String domain, String type, String name) {
      prefix = domain + ":type=" + type + ",name=" + name;
    }

    @Override
    public void gauge(long value, String... labels) {
      bean(labels).value(value);
    }

    @Override
    public void gauges(List<PartitionFigures> partitions, ToLongFunction<PartitionFigures> value) {
      for (PartitionFigures partition : partitions) {
        gauge(
            value.applyAsLong(partition),
            "topic",
            partition.topic(),
            "partition",
            Integer.toString(partition.partition()));
      }
    }

    @Override
    public void counter(long count, String unit, String... labels) {
      bean(labels).count(count, unit);
    }

    @Override
    public void times(RequestFigures requests, String... labels) {
      bean(labels).samples(requests.times());
    }

    @Override
    public void gauge(MetricType type, String name, Number value, String... labels) {
      begin(type.domain(), type.type(), name);
      bean(labels).value(value);
    }

    @Override
    public void timeShare(MetricType type, String name, long totalNs, double recent) {
      begin(type.domain(), type.type(), name);
      bean().timeShare(totalNs, recent);
    }

    @Override
    public void text(MetricType type, String name, String value) {
      begin(type.domain(), type.type(), name);
      bean().value(value);
    }

    @Override
    public void histogram(MetricType type, String name, Samples samples, String... labels) {
      begin(type.domain(), type.type(), name);
      bean(labels).samples(samples);
    }

    @Override
    public void attribute(MetricType type, String attribute, Object value, String... labels) {
      unnamedBean(type, labels).attribute(attribute, value);
    }

    @Override
    public void countAndRate(MetricType type, String stem, long count) {
      unnamedBean(type).countAndRate(stem, count);
    }

    private MetricBean unnamedBean(MetricType type, String... labels) {
      prefix = type.domain() + ":type=" + type.type();
      return bean(labels);
    }

    private MetricBean bean(String... labels) {
      StringBuilder name = new StringBuilder(prefix);
      for (int i = 0; i < labels.length; i += 2) {
        String value = labels[i + 1];
        name.append(',').append(labels[i]).append('=');
        name.append(PLAIN.matcher(value).matches() ? value : ObjectName.quote(value));
      }
      String key = name.toString();
      MetricBean bean = beans.computeIfAbsent(key, _ -> new MetricBean());
      told.put(key, bean);
      return bean;
    }

    void removeOthers() {
      for (Iterator<String> known = beans.keySet().iterator(); known.hasNext(); ) {
        String name = known.next();
        if (!told.containsKey(name)) {
          unregister(name);
          known.remove();
        }
      }
      told.forEach(KafkaBeans.this::register);
    }
  }

  private void register(String name, MetricBean bean) {
    if (bean.isRegistered()) {
      return;
    }
    try {
      server.registerMBean(bean, new ObjectName(name));
      bean.registered();
    } catch (JMException e) {
      log.warn("The MBean {} could not be registered: {}", name, String.valueOf(e));
    }
  }

  private void unregister(String name) {
    try {
      server.unregisterMBean(new ObjectName(name));
    } catch (JMException e) {
      log.debug("The MBean {} was gone before", name, e);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    renewals.close();
    beans.keySet().forEach(this::unregister);
    beans.clear();
  }
}
