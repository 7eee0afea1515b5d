package io.barnabas.backup;

import io.barnabas.config.BackupConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.environment.DiskUse;
import io.barnabas.environment.Lane;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.metadata.store.MetadataRecordCodec;
import io.barnabas.protocol.Message;
import io.barnabas.remotelog.catalog.Attempt;
import io.barnabas.remotelog.catalog.Fields;
import io.barnabas.remotelog.catalog.Frame;
import io.barnabas.remotelog.catalog.ShardStore;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the objects {@code metadata/GENERATION-NUMBER}. They hold secrets, so each is
 * fully encrypted with AES-GCM, which also authenticates its name. Number 0 is the initial metadata
 * of a restored cluster.
 */
record MetadataCopies(ShardStore store, BackupConfig config) {
  static final String FOLDER = "metadata/";
  private static final int MAX_BYTES = 1 << 30;
  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;

  /**
   * Identifies a metadata copy.
   *
   * @param id random for a restore point's copy; otherwise 0
   */
  record Name(long generation, long number, long id) {
    Name(long generation, long number) {
      this(generation, number, 0);
    }

    /** Whether the copy belongs to a 0.3.0 backup, which has no restore points. */
    boolean isReleased() {
      return id == 0 && number > 0;
    }

    String key() {
      return FOLDER
          + Attempt.digits(generation)
          + "-"
          + Attempt.digits(number)
          + (id == 0 ? "" : "-" + HexFormat.of().toHexDigits(id));
    }
  }

  /**
   * The content of a metadata copy.
   *
   * @param settings {@link BackupConfig#retentionDefaults}, or in copy number 0 the operator's
   *     restore options
   */
  record Copy(long timeMs, Map<String, String> settings, ClusterImage image) {
    private void write(DataOutput out) throws IOException {
      List<Message> records = new ArrayList<>();
      image.forEachRecord(records::add);
      out.writeLong(timeMs);
      Fields.writeMap(out, settings);
      out.writeUTF(image.clusterId());
      out.writeInt(records.size());
      for (Message record : records) {
        byte[] bytes = Fields.bytesOf(MetadataRecordCodec.encode(record));
        out.writeInt(bytes.length);
        out.write(bytes);
      }
    }

    private static Copy read(DataInput in) throws IOException {
      long timeMs = in.readLong();
      Map<String, String> settings = Fields.readMap(in);
      ImageDelta delta = new ImageDelta(ClusterImage.empty(in.readUTF()));
      for (int left = in.readInt(); left > 0; left--) {
        byte[] bytes = new byte[in.readInt()];
        in.readFully(bytes);
        delta.replay(MetadataRecordCodec.decode(ByteBuffer.wrap(bytes)));
      }
      return new Copy(timeMs, settings, delta.apply());
    }
  }

  /** Lists the copies, newest first. */
  CompletionStage<List<Name>> list() {
    return new Listing(store)
        .names(FOLDER)
        .thenApply(
            names ->
                names.reversed().stream()
                    .filter(it -> it.matches("00\\d{18}-00\\d{18}(-[0-9a-f]{16})?"))
                    .map(it -> (it + "-0").split("-", 4))
                    .map(
                        it ->
                            new Name(
                                Long.parseLong(it[0]),
                                Long.parseLong(it[1]),
                                HexFormat.fromHexDigitsToLong(it[2])))
                    .toList());
  }

  CompletionStage<Copy> read(Name name) {
    return store
        .get(name.key(), MAX_BYTES)
        .thenCompose(bytes -> lane().submit(_ -> Fields.read(decrypt(name, bytes), Copy::read)));
  }

  /**
   * Reads the restore point's metadata copy. If the copy is lost and gaps are allowed, reads the
   * nearest other copy.
   */
  CompletionStage<Copy> of(RestorePoint point, boolean allowsGaps, Consumer<String> out) {
    Name own = point.metadataName();
    return ObjectStoreException.ifLost(
        read(own),
        failure ->
            list()
                .thenCompose(
                    names -> {
                      Name nearest =
                          names.stream()
                              .filter(
                                  it ->
                                      allowsGaps
                                          && it.generation == own.generation
                                          && it.id != 0
                                          && !it.equals(own))
                              .min(
                                  Comparator.comparingLong(
                                      it -> Math.abs(it.number - point.name().number())))
                              .orElseThrow(
                                  () ->
                                      ClusterRestore.refusal(
                                          failure.getMessage()
                                              + ". Choose another point with --at"
                                              + (allowsGaps
                                                  ? ""
                                                  : ", or other metadata with --allow-gaps")));
                      out.accept(
                          "Gap: %s. Topics, users and ACLs come from %s"
                              .formatted(failure.getMessage(), nearest.key()));
                      return read(nearest);
                    }));
  }

  CompletionStage<Void> verifyChecksum(Name name) {
    return store.get(name.key(), MAX_BYTES).thenAccept(bytes -> Frame.read(name.key(), bytes));
  }

  /** Completes with false if an object with this name already exists. */
  CompletionStage<Boolean> write(Name name, Copy copy) {
    return lane()
        .submit(_ -> encrypt(name, Fields.write(copy::write)))
        .thenCompose(bytes -> store.putIfAbsent(name.key(), bytes));
  }

  private Lane lane() {
    return store.shard().disk().lane(DiskUse.COMPUTE, FOLDER.hashCode());
  }

  /**
   * The JDK generates the nonce, because a shard's random source is not cryptographically secure.
   */
  private ByteBuffer encrypt(Name name, byte[] plain) {
    try {
      Cipher cipher = cipher(Cipher.ENCRYPT_MODE, name, null);
      byte[] nonce = cipher.getIV();
      byte[] sealed = cipher.doFinal(plain);
      return Frame.write(NONCE_BYTES + sealed.length, out -> out.put(nonce).put(sealed));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The frame's checksum distinguishes corruption from a wrong key. */
  private byte[] decrypt(Name name, ByteBuffer frame) {
    byte[] body = Fields.bytesOf(Frame.read(name.key(), frame));
    try {
      return cipher(Cipher.DECRYPT_MODE, name, new GCMParameterSpec(TAG_BITS, body, 0, NONCE_BYTES))
          .doFinal(body, NONCE_BYTES, body.length - NONCE_BYTES);
    } catch (GeneralSecurityException e) {
      throw new InvalidConfigException(
          "remote.backup.key is not the key that " + name.key() + " was written with", e);
    }
  }

  private Cipher cipher(int mode, Name name, @Nullable GCMParameterSpec nonce)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(mode, new SecretKeySpec(config.key(), "AES"), nonce);
    cipher.updateAAD(StandardCharsets.UTF_8.encode(name.key()));
    return cipher;
  }
}
