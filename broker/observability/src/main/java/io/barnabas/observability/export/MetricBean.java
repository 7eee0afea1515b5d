package io.barnabas.observability.export;

import io.barnabas.observability.metrics.Samples;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.management.Attribute;
import javax.management.AttributeList;
import javax.management.AttributeNotFoundException;
import javax.management.DynamicMBean;
import javax.management.MBeanAttributeInfo;
import javax.management.MBeanInfo;
import javax.management.ReflectionException;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One metric as an MBean. Renewed on one thread, read on any. */
final class MetricBean implements DynamicMBean {

  private static final double NS_IN_SECOND = 1e9;

  private final long startedNs = System.nanoTime();
  private final MovingRate oneMinute = new MovingRate(1);
  private final MovingRate fiveMinutes = new MovingRate(5);
  private final MovingRate fifteenMinutes = new MovingRate(15);
  private final Map<String, MovingRate> rates = new HashMap<>();
  private long lastCount;
  private double shareSum;
  private long shareSteps;
  private boolean isRegistered;
  private volatile Map<String, Object> attributes = Map.of();

  boolean isRegistered() {
    return isRegistered;
  }

  void registered() {
    isRegistered = true;
  }

  void value(Object value) {
    attributes = Map.of("Value", value);
  }

  /** Sets one of several attributes. */
  void attribute(String name, Object value) {
    Map<String, Object> renewed = new LinkedHashMap<>(attributes);
    renewed.put(name, value instanceof Number number ? (Object) number.doubleValue() : value);
    attributes = renewed;
  }

  void countAndRate(String stem, long count) {
    MovingRate rate = rates.computeIfAbsent(stem, _ -> new MovingRate(1));
    if (attributes.get(stem + "-count") instanceof Double last) {
      rate.step(count - last.longValue());
    }
    attribute(stem + "-count", count);
    attribute(stem + "-rate", rate.perSecond());
  }

  void count(long count, String unit) {
    if (!attributes.isEmpty()) {
      long came = count - lastCount;
      oneMinute.step(came);
      fiveMinutes.step(came);
      fifteenMinutes.step(came);
    }
    lastCount = count;
    double seconds = (System.nanoTime() - startedNs) / (double) TimeUnit.SECONDS.toNanos(1);
    Map<String, Object> renewed = new LinkedHashMap<>();
    renewed.put("Count", count);
    renewed.put("EventType", unit);
    renewed.put("RateUnit", TimeUnit.SECONDS);
    renewed.put("MeanRate", count / Math.max(seconds, 1));
    renewed.put("OneMinuteRate", oneMinute.perSecond());
    renewed.put("FiveMinuteRate", fiveMinutes.perSecond());
    renewed.put("FifteenMinuteRate", fifteenMinutes.perSecond());
    attributes = renewed;
  }

  /** A step is never exactly five seconds, so the share is averaged and not the count. */
  void timeShare(long totalNs, double recent) {
    long cameNs = (long) (recent * MovingRate.STEP_SECONDS * NS_IN_SECOND);
    Stream.of(oneMinute, fiveMinutes, fifteenMinutes).forEach(rate -> rate.step(cameNs));
    shareSum += recent;
    shareSteps++;
    attributes =
        Map.of(
            "Count", totalNs,
            "EventType", "percent",
            "RateUnit", TimeUnit.NANOSECONDS,
            "MeanRate", shareSum / shareSteps,
            "OneMinuteRate", oneMinute.perSecond() / NS_IN_SECOND,
            "FiveMinuteRate", fiveMinutes.perSecond() / NS_IN_SECOND,
            "FifteenMinuteRate", fifteenMinutes.perSecond() / NS_IN_SECOND);
  }

  void samples(Samples samples) {
    Histogram recent = samples.recent();
    boolean none = recent.getTotalCount() == 0;
    Map<String, Object> renewed = new LinkedHashMap<>();
    renewed.put("Count", samples.count());
    renewed.put("Min", none ? 0 : recent.getMinValue() / samples.perUnit());
    renewed.put("Max", recent.getMaxValue() / samples.perUnit());
    renewed.put("Mean", none ? 0 : recent.getMean() / samples.perUnit());
    renewed.put("StdDev", none ? 0 : recent.getStdDeviation() / samples.perUnit());
    for (Percentile percentile : Percentile.values()) {
      renewed.put(percentile.attribute(), percentile.of(recent) / samples.perUnit());
    }
    attributes = renewed;
  }

  @Override
  public Object getAttribute(String name) throws AttributeNotFoundException {
    Object value = attributes.get(name);
    if (value == null) {
      throw new AttributeNotFoundException(name);
    }
    return value;
  }

  @Override
  public AttributeList getAttributes(String[] names) {
    AttributeList found = new AttributeList();
    for (String name : names) {
      Object value = attributes.get(name);
      if (value != null) {
        found.add(new Attribute(name, value));
      }
    }
    return found;
  }

  @Override
  public void setAttribute(Attribute attribute) throws AttributeNotFoundException {
    throw new AttributeNotFoundException("metrics can't be set");
  }

  @Override
  public AttributeList setAttributes(AttributeList wanted) {
    return new AttributeList();
  }

  @Override
  public @Nullable Object invoke(String action, Object[] parameters, String[] signature)
      throws ReflectionException {
    throw new ReflectionException(new NoSuchMethodException(action));
  }

  @Override
  public MBeanInfo getMBeanInfo() {
    MBeanAttributeInfo[] infos =
        attributes.entrySet().stream()
            .map(
                entry ->
                    new MBeanAttributeInfo(
                        entry.getKey(), typeOf(entry), entry.getKey(), true, false, false))
            .toArray(MBeanAttributeInfo[]::new);
    return new MBeanInfo(MetricBean.class.getName(), "a metric", infos, null, null, null);
  }

  /** Kafka's gauges may be anything, and say so. */
  private static String typeOf(Map.Entry<String, Object> attribute) {
    return attribute.getKey().equals("Value")
        ? Object.class.getName()
        : switch (attribute.getValue()) {
          case Long _ -> "long";
          case Double _ -> "double";
          case TimeUnit _ -> TimeUnit.class.getName();
          default -> String.class.getName();
        };
  }
}
