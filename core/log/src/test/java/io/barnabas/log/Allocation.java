package io.barnabas.log;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the calling thread's allocations, which in a simulation cover all the work. */
public final class Allocation {
  private Allocation() {}

  public static long bytesOf(Runnable work) {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    work.run();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
