package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The contract tests that every object store must pass. */
abstract class ObjectStoreContract extends StoreFixture {
  ObjectStore store;

  /** Opens another client of this test's bucket, which starts empty. */
  abstract ObjectStore connect();

  @BeforeEach
  void connectFirst() {
    store = connect();
  }

  @Test
  void anObjectIsWrittenReplacedAndDeleted() {
    String key = ".t_-+=%&/0/x.log";
    assertFails(store.get(key, 9), Reason.MISSING, key);
    for (String text : List.of("first", "", "third")) {
      await(store.put(key, bytes(text)));
      assertThat(await(store.get(key, text.length()))).isEqualTo(bytes(text));
    }
    assertThat(keys("", "", 9)).containsExactly(key);
    await(store.delete(key));
    await(store.delete(key));
    assertFails(store.getRange(key, 0, 1), Reason.MISSING, "no such object");
    assertThat(keys("", "", 9)).isEmpty();
  }

  @Test
  void aLargeObjectIsReadInParallelRanges() {
    int part = 1 << 20;
    byte[] data = new byte[8 * part + 3];
    new Random(1).nextBytes(data);
    ByteBuffer content =
        ByteBuffer.allocateDirect(data.length).put(data).position(3).asReadOnlyBuffer();
    await(store.put("large", content));
    assertThat(content.position()).isEqualTo(3);
    var reads =
        IntStream.range(0, 8)
            .mapToObj(i -> store.getRange("large", (long) i * part, part))
            .toList();
    for (int i = 0; i < 8; i++) {
      assertThat(await(reads.get(i))).isEqualTo(content.slice(3 + i * part, part));
    }
  }

  @Test
  void anObjectOfTheWrongSizeIsCorrupt() {
    await(store.put("five", bytes("12345")));
    assertFails(store.get("five", 4), Reason.CORRUPT, "five");
    assertFails(store.getRange("five", 3, 3), Reason.CORRUPT, "shorter than the requested range");
    assertFails(store.getRange("five", 9, 1), Reason.CORRUPT, "shorter than the requested range");
    assertThat(await(store.getRange("five", 0, 5))).isEqualTo(bytes("12345"));
    byte[] into = new byte[3];
    assertThat(await(store.getRange("five", 1, 2, into))).isEqualTo(bytes("23"));
    assertThat(into).containsExactly('2', '3', 0);
    assertThat(await(store.getRange("five", 5, 0))).isEqualTo(bytes(""));
  }

  @Test
  void oneOfRacingWritersWins() {
    List<ObjectStore> clients = List.of(store, connect());
    for (String key : List.of("race/0", "race/1", "race/2")) {
      var writes =
          IntStream.range(0, 8)
              .mapToObj(i -> clients.get(i % 2).putIfAbsent(key, bytes("w" + i)))
              .toList();
      List<Boolean> won = writes.stream().map(this::await).toList();
      assertThat(won).containsOnlyOnce(true);
      assertThat(await(store.putIfAbsent(key, bytes("late")))).isFalse();
      assertThat(await(store.get(key, 9))).isEqualTo(bytes("w" + won.indexOf(true)));
    }
  }

  @Test
  void keysAreListedInOrderFromAnyStart() {
    List<String> all = List.of("a-b/1", "a.c", "a/1", "a/10", "a/2/x", "a0", "b/1");
    all.reversed().forEach(key -> await(store.put(key, bytes(key))));
    for (String prefix : List.of("", "a", "a/", "a/1", "c/")) {
      for (String after : List.of("", "a", "a.c", "a/1", "a/2", "b/1")) {
        assertThat(keys(prefix, after, 3))
            .as("%s after %s", prefix, after)
            .isEqualTo(
                all.stream()
                    .filter(it -> it.startsWith(prefix) && it.compareTo(after) > 0)
                    .limit(3)
                    .toList());
      }
    }
    ObjectStore.Entry entry = await(store.list("b/", "", ObjectStore.MAX_LISTED)).getFirst();
    assertThat(entry.sizeBytes()).isEqualTo(3);
    assertThat(entry.modifiedMs()).isPositive();
  }

  @Test
  void badKeysAreRefused() {
    for (String key :
        List.of("", "../x", "a/./b", "a//b", "a/", "~id", "é", "a\\b", "x".repeat(256))) {
      assertFails(store.put(key, bytes("x")), Reason.MISCONFIGURED, "not a valid");
      assertFails(store.get(key, 1), Reason.MISCONFIGURED, "not a valid");
      assertFails(store.delete(key), Reason.MISCONFIGURED, "not a valid");
    }
  }

  @Test
  void aClosedStoreFails() {
    store.close();
    assertFails(store.get("a", 1), Reason.UNAVAILABLE, "closed");
  }

  List<String> keys(String prefix, String after, int limit) {
    return await(store.list(prefix, after, limit)).stream().map(ObjectStore.Entry::key).toList();
  }
}
