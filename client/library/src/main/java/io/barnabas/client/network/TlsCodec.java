package io.barnabas.client.network;

import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLEngineResult.Status;
import javax.net.ssl.SSLException;

/** Drives the JDK's TLS engine for one connection. It does no I/O. */
final class TlsCodec {
  private static final int MAX_PLAINTEXT_BYTES = 16 << 10;

  /** More than the largest record that the JDK takes, so the engine never lacks room. */
  private static final int RECORD_BYTES = 40 << 10;

  private final SSLEngine engine;
  private final ByteBuffer received = ByteBuffer.allocate(RECORD_BYTES);
  private final ByteBuffer plaintext = ByteBuffer.allocate(MAX_PLAINTEXT_BYTES);
  private final ByteBuffer result = ByteBuffer.allocate(RECORD_BYTES);
  private final ByteQueue wire = new ByteQueue();

  TlsCodec(SSLEngine engine) throws SSLException {
    this.engine = engine;
    engine.beginHandshake();
  }

  boolean isHandshaking() {
    return engine.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Whether close_notify has come. A proxy may send it and leave the socket open. */
  boolean hasPeerClosed() {
    return engine.isInboundDone();
  }

  /**
   * Encrypts the queued requests if the handshake is complete, and returns all bytes to be written.
   */
  ByteQueue encrypt(ByteQueue requests) throws IOException {
    while (advanceHandshake() && !requests.isEmpty()) {
      SSLEngineResult wrapped = wrap(requests.peekInto(plaintext));
      if (wrapped.getStatus() != Status.OK) {
        throw new EOFException("The other side closed the TLS session");
      }
      requests.skip(wrapped.bytesConsumed());
    }
    return wire;
  }

  void decrypt(ByteBuffer bytes, FrameDecoder frames) throws IOException {
    while (bytes.hasRemaining() && !engine.isInboundDone()) {
      if (!received.hasRemaining()) {
        throw new SSLException("a TLS record is too large");
      }
      ByteQueue.move(bytes, received);
      received.flip();
      int consumed;
      do {
        advanceHandshake();
        consumed = engine.unwrap(received, result.clear()).bytesConsumed();
        frames.add(result.flip());
      } while (consumed > 0);
      received.compact();
    }
  }

  /** Runs the local handshake steps. Returns false if the handshake is waiting for the peer. */
  private boolean advanceHandshake() throws SSLException {
    while (true) {
      Runnable task = engine.getDelegatedTask();
      if (task != null) {
        task.run();
      } else if (engine.getHandshakeStatus() != HandshakeStatus.NEED_WRAP
          || wrap(plaintext.limit(0)).getStatus() != Status.OK) {
        return !isHandshaking();
      }
    }
  }

  private SSLEngineResult wrap(ByteBuffer bytes) throws SSLException {
    SSLEngineResult wrapped = engine.wrap(bytes, result.clear());
    wire.add(ByteBuffer.wrap(Arrays.copyOf(result.array(), result.position())));
    return wrapped;
  }
}
