package io.barnabas.log.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.FileCache;
import io.barnabas.environment.VolumeFile;
import io.barnabas.log.SegmentPaths;
import io.barnabas.log.segment.OffsetIndex;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CachedLookupTest {
  private static final int FILE_BYTES = 1 << 20;

  private static final FileCache ALL_VERIFIED =
      new FileCache() {
        @Override
        public long verifiedEnd(long position) {
          return FILE_BYTES;
        }

        @Override
        public boolean isVerified(long start, long end) {
          return true;
        }
      };

  private static VolumeFile withoutDescriptor() {
    return (VolumeFile)
        Proxy.newProxyInstance(
            VolumeFile.class.getClassLoader(),
            new Class<?>[] {VolumeFile.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "cache" -> ALL_VERIFIED;
                  case "pin" -> throw new IOException("Too many open files");
                  default -> throw new AssertionError(method.getName() + " would wait");
                });
  }

  @ParameterizedTest
  @ValueSource(ints = {0, OffsetIndex.ASK_FILE})
  void aShardDoesNotWaitForADescriptor(int indexPosition) {
    var request = new ReadRequest(0, 1000, Long.MAX_VALUE, true, false);
    var paths = new SegmentPaths(Path.of("topic-0"), 0);
    var lookup = new SegmentLookup(paths, FILE_BYTES, true, indexPosition, 10, 0, false, request);

    assertThat(new CachedLookup(lookup, withoutDescriptor()).find(withoutDescriptor())).isNull();
  }
}
