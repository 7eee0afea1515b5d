package io.barnabas.network;

import com.sun.management.UnixOperatingSystemMXBean;
import io.barnabas.environment.ResourceBudget;
import io.netty.util.internal.PlatformDependent;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the memory and file descriptor limits of this process. */
public final class ProcessResources {
  private static final String OPEN_FILES = "Max open files";

  private ProcessResources() {}

  public static ResourceBudget budget(int shards) {
    return new ResourceBudget(
        Runtime.getRuntime().maxMemory(),
        PlatformDependent.maxDirectMemory(),
        descriptors(),
        shards);
  }

  /** Tries {@code /proc} first, because loading the JMX classes slows startup. */
  private static long descriptors() {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/self/limits"))) {
        if (line.startsWith(OPEN_FILES)) {
          return Long.parseLong(line.substring(OPEN_FILES.length()).strip().split(" ", 2)[0]);
        }
      }
      return descriptorsOfJvm();
    } catch (IOException | NumberFormatException notLinux) {
      return descriptorsOfJvm();
    }
  }

  private static long descriptorsOfJvm() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
            && unix.getMaxFileDescriptorCount() > 0
        ? unix.getMaxFileDescriptorCount()
        : ResourceBudget.DEFAULT.descriptors();
  }
}
