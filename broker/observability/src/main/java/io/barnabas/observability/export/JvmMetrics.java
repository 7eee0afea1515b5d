package io.barnabas.observability.export;

import com.sun.management.UnixOperatingSystemMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.lang.management.RuntimeMXBean;
import java.util.concurrent.TimeUnit;

/** Tells how the process itself is, with the names of Prometheus's own Java client. */
final class JvmMetrics {
  private static final double MS_IN_SECOND = TimeUnit.SECONDS.toMillis(1);
  private static final double NS_IN_SECOND = TimeUnit.SECONDS.toNanos(1);

  private JvmMetrics() {}

  static void tell(PrometheusText page) {
    MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
    page.begin("jvm_memory_used_bytes");
    page.gauge(memory.getHeapMemoryUsage().getUsed(), "area", "heap");
    page.gauge(memory.getNonHeapMemoryUsage().getUsed(), "area", "nonheap");
    page.begin("jvm_memory_max_bytes");
    page.gauge(memory.getHeapMemoryUsage().getMax(), "area", "heap");
    page.begin("jvm_gc_collection_seconds_count");
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      page.counter(collector.getCollectionCount(), "collections", "gc", collector.getName());
    }
    page.begin("jvm_gc_collection_seconds_sum");
    for (GarbageCollectorMXBean collector : ManagementFactory.getGarbageCollectorMXBeans()) {
      page.gauge(collector.getCollectionTime() / MS_IN_SECOND, "gc", collector.getName());
    }
    page.begin("jvm_threads_current");
    page.gauge(ManagementFactory.getThreadMXBean().getThreadCount());
    RuntimeMXBean runtime = ManagementFactory.getRuntimeMXBean();
    page.begin("process_start_time_seconds");
    page.gauge(runtime.getStartTime() / MS_IN_SECOND);
    if (ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system) {
      page.begin("process_open_fds");
      page.gauge(system.getOpenFileDescriptorCount());
      page.begin("process_max_fds");
      page.gauge(system.getMaxFileDescriptorCount());
    }
    ProcessHandle.current()
        .info()
        .totalCpuDuration()
        .ifPresent(
            used -> {
              page.begin("process_cpu_seconds_total");
              page.gauge(used.toNanos() / NS_IN_SECOND);
            });
  }
}
