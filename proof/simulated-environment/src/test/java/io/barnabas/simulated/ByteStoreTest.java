package io.barnabas.simulated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class ByteStoreTest {
  private static final int MAX_BYTES = 1_500;

  @Test
  void aStoreBehavesLikeAnArrayAndItsCopiesDoNotChange() {
    SeededRandomness chance = new SeededRandomness(1);
    ByteStore store = new ByteStore();
    byte[] model = new byte[0];
    for (int step = 0; step < 2_000; step++) {
      ByteStore copy = store.copy();
      byte[] before = model.clone();
      int at = chance.chance(300) ? 256 * chance.nextInt(6) : chance.nextInt(MAX_BYTES);
      if (chance.chance(200)) {
        store.cut(at);
        model = Arrays.copyOf(model, Math.min(at, model.length));
      } else if (chance.chance(200) && at < model.length) {
        store.flipBit(8L * at + 1);
        model[at] ^= 2;
      } else {
        byte[] bytes = new byte[chance.nextInt(MAX_BYTES)];
        Arrays.fill(bytes, (byte) (chance.chance(500) ? 0 : step));
        store.write(at, bytes, 0, bytes.length);
        model = Arrays.copyOf(model, Math.max(model.length, at + bytes.length));
        System.arraycopy(bytes, 0, model, at, bytes.length);
      }

      assertThat(store.toArray()).isEqualTo(model);
      assertThat(copy.toArray()).isEqualTo(before);
    }
  }
}
