package io.barnabas.schedule;

import io.barnabas.protocol.primitive.Uuid;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The ids in one produced batch. */
final class BatchIds {
  /** Several times what an uncompressed batch of 1 MB can hold. */
  static final int MAX_CLAIMS = 100_000;

  /** The hashes of the ids whose pending records the batch cancels or replaces. */
  final List<Uuid> claims = new ArrayList<>(0);

  /** The number of records with such an id. Beyond the maximum, their hashes are not kept. */
  int claimingRecords;

  int ofClaims = KeyPlacement.OF_NO_RECORDS;
  int ofAddedRecords = KeyPlacement.OF_NO_RECORDS;

  /** The index of the last cancellation without a key, or -1. */
  int keylessCancellation = -1;

  void add(int index, HeaderReader headers, @Nullable ByteBuffer key, KeyPlacement placement) {
    if (headers.addsRecord()) {
      ofAddedRecords = placement.with(ofAddedRecords, key);
    } else if (key == null) {
      keylessCancellation = index;
    }
    if (!headers.isIdInherited) {
      ofClaims = placement.with(ofClaims, key);
      if (++claimingRecords <= MAX_CLAIMS) {
        IdTable.Id id = headers.hashedId(key);
        claims.add(new Uuid(id.high(), id.low()));
      }
    }
  }
}
