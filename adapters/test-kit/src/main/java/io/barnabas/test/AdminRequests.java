package io.barnabas.test;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The few requests that the test kit needs, encoded by hand to avoid a dependency on a client
 * library.
 */
record AdminRequests(int port) {
  private static final int METADATA = 3;
  private static final int CREATE_TOPICS = 19;

  /**
   * Version 4 of both APIs has no tagged fields, and lets the caller use the default replication
   * factor and disable auto-creation.
   */
  private static final int VERSION = 4;

  private static final int TIMEOUT_MS = (int) TestNode.PATIENCE.toMillis();

  private interface Body {
    void write(DataOutputStream out) throws IOException;
  }

  private record Metadata(Set<Integer> brokers, Map<Integer, Integer> leaders) {}

  void createTopic(String name, int partitions, Map<String, String> settings) {
    ByteBuffer in =
        ask(
            CREATE_TOPICS,
            out -> {
              out.writeInt(1);
              out.writeUTF(name);
              out.writeInt(partitions);
              out.writeShort(-1); // default.replication.factor
              out.writeInt(0); // no assignments
              out.writeInt(settings.size());
              for (Map.Entry<String, String> setting : settings.entrySet()) {
                out.writeUTF(setting.getKey());
                out.writeUTF(setting.getValue());
              }
              out.writeInt(TIMEOUT_MS);
              out.writeBoolean(false); // validateOnly
            });
    text(skip(in, Integer.BYTES)); // count, name
    short error = in.getShort();
    if (error != 0) {
      throw new IllegalStateException(
          "topic '" + name + "' can't be created (error " + error + "): " + text(in));
    }
  }

  void awaitBrokers(Set<Integer> ids) {
    await(() -> metadata(List.of()), known -> known.brokers.containsAll(ids), "the brokers " + ids);
  }

  /** Waits until every partition has a leader, and returns the leaders by partition. */
  Map<Integer, Integer> leaders(String topic) {
    return await(
            () -> metadata(List.of(topic)),
            known -> !known.leaders.isEmpty() && known.brokers.containsAll(known.leaders.values()),
            "leaders of '" + topic + "'")
        .leaders;
  }

  /** Waits until the registry has loaded its schemas, even if it denies access to them. */
  void awaitRegistry(String url) {
    await(() -> status(url + "/subjects"), status -> status < 500, "its schemas");
  }

  private static int status(String url) {
    try {
      var call = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
      call.setReadTimeout(TIMEOUT_MS);
      call.setRequestProperty("Connection", "close");
      try {
        return call.getResponseCode();
      } finally {
        call.disconnect();
      }
    } catch (IOException e) {
      throw new UncheckedIOException("the schema registry at " + url + " does not respond", e);
    }
  }

  private <T> T await(Supplier<T> question, Predicate<T> isComplete, String wanted) {
    long endNs = System.nanoTime() + TestNode.PATIENCE.toNanos();
    while (endNs - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
      T known = question.get();
      if (isComplete.test(known)) {
        return known;
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    throw new IllegalStateException("the node at port " + port + " does not know " + wanted);
  }

  private Metadata metadata(List<String> topics) {
    ByteBuffer in =
        ask(
            METADATA,
            out -> {
              out.writeInt(topics.size());
              for (String topic : topics) {
                out.writeUTF(topic);
              }
              out.writeBoolean(false); // no auto-creation
            });
    Metadata known = new Metadata(new HashSet<>(), new HashMap<>());
    for (int left = in.getInt(); left > 0; left--) {
      known.brokers.add(in.getInt());
      text(in); // host
      text(skip(in, Integer.BYTES)); // port, rack
    }
    text(in); // cluster id
    if (skip(in, Integer.BYTES).getInt() > 0) { // controller, topics
      text(skip(in, Short.BYTES)); // error, name
      for (int left = skip(in, 1).getInt(); left > 0; left--) { // internal, partitions
        known.leaders.put(skip(in, Short.BYTES).getInt(), in.getInt());
        skip(in, in.getInt() * Integer.BYTES); // replicas
        skip(in, in.getInt() * Integer.BYTES); // ISR
      }
    }
    return known;
  }

  /**
   * Sends a request and returns the response, positioned after the correlation id and throttle
   * time.
   */
  @SuppressWarnings("AddressSelection") // the host is a literal
  private ByteBuffer ask(int api, Body body) {
    try (Socket socket = new Socket(NodeSettings.HOST, port)) {
      ByteArrayOutputStream frame = new ByteArrayOutputStream();
      DataOutputStream out = new DataOutputStream(frame);
      out.writeShort(api);
      out.writeShort(VERSION);
      out.writeInt(0);
      out.writeUTF("barnabas-test");
      body.write(out);
      socket.setSoTimeout(TIMEOUT_MS);
      socket
          .getOutputStream()
          .write(
              ByteBuffer.allocate(Integer.BYTES + frame.size())
                  .putInt(frame.size())
                  .put(frame.toByteArray())
                  .array());
      DataInputStream in = new DataInputStream(socket.getInputStream());
      return skip(ByteBuffer.wrap(in.readNBytes(in.readInt())), 2 * Integer.BYTES);
    } catch (IOException e) {
      throw new UncheckedIOException("the node at port " + port + " does not respond", e);
    }
  }

  private static ByteBuffer skip(ByteBuffer in, int bytes) {
    return in.position(in.position() + bytes);
  }

  private static String text(ByteBuffer in) {
    byte[] bytes = new byte[Math.max(0, in.getShort())];
    in.get(bytes);
    return new String(bytes, UTF_8);
  }
}
