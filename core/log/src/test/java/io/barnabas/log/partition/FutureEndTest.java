package io.barnabas.log.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LogFixture;
import io.barnabas.log.LogIdentity;
import io.barnabas.log.StartPoint;
import io.barnabas.log.integrity.MissingSegments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FutureEndTest {
  @Test
  void theCopyKnowsThatTheFirstSegmentsAreMissing() throws IOException {
    LogFixture fixture = new LogFixture(1);
    PartitionLog log = fixture.open(LogFixture.CONFIG, StartPoint.UNKNOWN);
    LogIdentity source = log.identity();
    fixture.await(log.close());
    Path copy = source.folder().resolveSibling("copy");
    fixture.volume.createDirectories(copy);
    fixture.volume.replace(
        source.folder().resolve(MissingSegments.FILE_NAME), StandardCharsets.UTF_8.encode("gone"));

    new FutureEnd(source, new LogIdentity(copy, source.topicPartition(), source.topicId()), 0)
        .run(fixture.volume);

    assertThat(fixture.volume.content(copy.resolve(MissingSegments.FILE_NAME)))
        .asString()
        .isEqualTo("gone");
  }
}
