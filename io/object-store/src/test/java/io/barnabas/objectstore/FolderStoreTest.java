package io.barnabas.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ObjectStore;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderStoreTest extends ObjectStoreContract {
  @TempDir Path home;

  private Path root() {
    return home.resolve("the store");
  }

  @Override
  ObjectStore connect() {
    root().toFile().mkdir();
    return open(Map.of("remote.storage.url", root().toUri().toString()));
  }

  @Test
  void aRootThatIsNotThereIsNotCreated() throws IOException {
    Files.delete(root());
    assertAllFail(Reason.MISCONFIGURED, "mount or create it");
    assertThat(root()).doesNotExist();
  }

  @Test
  void readingWritesNothing() throws IOException {
    Files.writeString(root().resolve("copied"), "x");
    Files.setLastModifiedTime(root(), FileTime.fromMillis(0));
    assertThat(await(store.get("copied", 1))).isEqualTo(bytes("x"));
    assertThat(keys("", "", 9)).containsExactly("copied");
    assertFails(store.get("a/b", 1), Reason.MISSING, "no such object");
    assertThat(Files.getLastModifiedTime(root()).toMillis()).isZero();
  }

  @Test
  void anUnmountedRootIsUnavailableUntilItIsBack() throws IOException {
    await(store.put("a/b", bytes("x")));
    Path away = Files.move(root(), home.resolve("away"));
    assertAllFail(Reason.UNAVAILABLE, "still mounted");
    Files.createDirectory(root());
    assertAllFail(Reason.UNAVAILABLE, "still mounted");
    assertThat(root()).isEmptyDirectory();
    await(connect().put("other", bytes("x")));
    assertAllFail(Reason.UNAVAILABLE, "still mounted");
    Files.move(root(), home.resolve("other"));
    Files.move(away, root());
    assertThat(keys("", "", 9)).containsExactly("a/b");
  }

  @Test
  void nothingOutsideTheRootIsReached() throws IOException {
    Path outside = Files.writeString(home.resolve("b"), "mine");
    Files.createSymbolicLink(root().resolve("a"), home);
    assertAllFail(Reason.MISCONFIGURED, "symbolic link");
    assertFails(store.delete(outside.toString()), Reason.MISCONFIGURED, "not a valid");
    assertFails(store.list("../", "", 1), Reason.MISCONFIGURED, "not a valid");
    assertThat(outside).hasContent("mine");
  }

  @Test
  void aListingOpensOnlyTheFoldersOfItsPage() throws IOException {
    await(store.put("m/1", bytes("x")));
    for (String name : List.of("a", "z")) {
      Files.createSymbolicLink(
          Files.createDirectory(root().resolve(name)).resolve("refused"), home);
    }
    assertThat(keys("m", "", 9)).containsExactly("m/1");
    assertThat(keys("", "b", 1)).containsExactly("m/1");
  }

  @Test
  void racingWritesAndDeletionsLeaveNothingBehind() throws IOException {
    Path writing = Files.createDirectory(root().resolve("~writing"));
    Files.setLastModifiedTime(
        Files.createFile(writing.resolve("abandoned")), FileTime.fromMillis(0));
    Files.createFile(writing.resolve("recent"));
    Stream.of("a/b/1", "a/b/2", "a/c/1").map(this::churn).toList().forEach(this::await);
    assertThat(root().toFile().list()).containsOnly("~id", "~writing");
    assertThat(writing.toFile().list()).containsOnly("recent");
  }

  private CompletionStage<Void> churn(String key) {
    CompletionStage<Void> done = store.delete(key);
    for (int i = 0; i < 20; i++) {
      done =
          done.thenCompose(_ -> store.putIfAbsent(key, bytes("x")))
              .thenCompose(_ -> store.get(key, 1))
              .thenCompose(_ -> store.delete(key));
    }
    return done;
  }

  private void assertAllFail(Reason reason, String message) {
    assertFails(store.get("a/b", 9), reason, message);
    assertFails(store.list("a/", "", 9), reason, message);
    assertFails(store.put("a/b", bytes("y")), reason, message);
    assertFails(store.delete("a/b"), reason, message);
  }
}
