package io.barnabas.record.codec;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.Inflater;

/** RFC 1952. Levels 1 to 9, -1 for the default of zlib. */
public final class GzipCodec implements Codec {
  private static final int BUFFER_BYTES = 8192;

  /** Magic, deflate, and no optional fields; little endian. */
  private static final int PLAIN_HEADER = 0x00088b1f;

  private static final byte UNKNOWN_SYSTEM = -1;
  private static final int HEADER_BYTES = 10;
  private static final int TRAILER_BYTES = 8;
  private static final CodecPool<Inflater> INFLATERS =
      new CodecPool<>(CodecPool.MAX_CONTEXTS, () -> new Inflater(true), Inflater::end);
  private static final CodecPool<Deflater> DEFLATERS =
      new CodecPool<>(
          CodecPool.MAX_CONTEXTS,
          () -> new Deflater(Deflater.DEFAULT_COMPRESSION, true),
          Deflater::end);

  @Override
  public OutputStream compressing(OutputStream out, int level) throws IOException {
    return new SmallBatchOutputStream(out) {
      @Override
      OutputStream openStream() throws IOException {
        return new LeveledOutput(out, level);
      }

      @Override
      void compress(byte[] plain, int length, ByteBuffer frame) {
        frame.putInt(PLAIN_HEADER).putInt(0).put((byte) 0).put(UNKNOWN_SYSTEM);
        Deflater deflater = DEFLATERS.acquire();
        try {
          deflater.setLevel(level);
          deflater.setInput(plain, 0, length);
          deflater.finish();
          while (!deflater.finished()) {
            deflater.deflate(frame);
          }
        } finally {
          deflater.reset();
          DEFLATERS.release(deflater);
        }
        frame.putInt(crc(plain, length)).putInt(length);
      }
    };
  }

  @Override
  public InputStream decompressing(ByteBuffer packed) throws IOException {
    InputStream small = BlockInputStream.ofOneBlock(plain -> inflate(packed, plain));
    return small != null
        ? small
        : new GZIPInputStream(new ByteBufferInputStream(packed), BUFFER_BYTES);
  }

  /** Takes one small, valid member. For all else it gives -1, and the JDK's stream decides. */
  private static int inflate(ByteBuffer packed, byte[] plain) {
    ByteBuffer member = packed.slice().order(ByteOrder.LITTLE_ENDIAN);
    int trailer = member.limit() - TRAILER_BYTES;
    if (trailer < HEADER_BYTES || member.getInt(0) != PLAIN_HEADER) {
      return -1;
    }
    int length = member.getInt(trailer + Integer.BYTES);
    if (length < 0 || length > plain.length || member.limit() > CodecPool.BUFFER_BYTES) {
      return -1;
    }
    // A copy, so that it does not matter what kind of memory the batch is in.
    ByteBuffer input = CodecPool.BUFFERS.acquire().clear().put(member).flip();
    Inflater inflater = INFLATERS.acquire();
    try {
      inflater.setInput(input.position(HEADER_BYTES));
      boolean isWhole =
          inflater.inflate(plain) == length && inflater.finished() && input.position() == trailer;
      return isWhole && member.getInt(trailer) == crc(plain, length) ? length : -1;
    } catch (DataFormatException e) {
      return -1;
    } finally {
      inflater.reset();
      INFLATERS.release(inflater);
      CodecPool.BUFFERS.release(input);
    }
  }

  private static int crc(byte[] plain, int length) {
    CRC32 crc = new CRC32();
    crc.update(plain, 0, length);
    return (int) crc.getValue();
  }

  private static final class LeveledOutput extends GZIPOutputStream {
    LeveledOutput(OutputStream out, int level) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(level);
    }
  }
}
