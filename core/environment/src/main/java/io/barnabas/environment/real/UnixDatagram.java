package io.barnabas.environment.real;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import org.jspecify.annotations.Nullable;

/** Sends a datagram to a Unix socket on Linux. The JDK's Unix sockets are only streams. */
public final class UnixDatagram {
  private static final short AF_UNIX = 1;
  private static final int DATAGRAM_CLOSE_ON_EXEC = 0x80002;

  private static final @Nullable MethodHandle SOCKET =
      LinuxCalls.find("socket", JAVA_INT, JAVA_INT, JAVA_INT);
  private static final @Nullable MethodHandle SEND_TO =
      LinuxCalls.find("sendto", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
  private static final @Nullable MethodHandle CLOSE = LinuxCalls.find("close", JAVA_INT);

  private UnixDatagram() {}

  /**
   * Blocks while the receiver's queue is full.
   *
   * @param socket a path, or {@code @} and a name in the abstract namespace
   */
  public static void send(String socket, String text) throws IOException {
    if (SOCKET == null || SEND_TO == null || CLOSE == null) {
      throw new IOException("this is not Linux");
    }
    int sentBytes = -1;
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = addressOf(socket, arena);
      MemorySegment message = arena.allocateFrom(JAVA_BYTE, text.getBytes(UTF_8));
      int descriptor = (int) SOCKET.invokeExact((int) AF_UNIX, DATAGRAM_CLOSE_ON_EXEC, 0);
      if (descriptor >= 0) {
        sentBytes =
            (int)
                SEND_TO.invokeExact(
                    descriptor, message, message.byteSize(), 0, address, (int) address.byteSize());
        int ignored = (int) CLOSE.invokeExact(descriptor);
      }
    } catch (Throwable e) {
      throw new IOException("a system call for " + socket + " can't be made", e);
    }
    if (sentBytes < 0) {
      throw new IOException(socket + " does not accept datagrams from this process");
    }
  }

  /** Builds a {@code struct sockaddr_un}. */
  private static MemorySegment addressOf(String socket, Arena arena) {
    byte[] name = socket.replaceFirst("^@", "\0").getBytes(UTF_8);
    MemorySegment address = arena.allocate(Short.BYTES + (long) name.length, Short.BYTES);
    address.set(JAVA_SHORT, 0, AF_UNIX);
    MemorySegment.copy(name, 0, address, JAVA_BYTE, Short.BYTES, name.length);
    return address;
  }
}
