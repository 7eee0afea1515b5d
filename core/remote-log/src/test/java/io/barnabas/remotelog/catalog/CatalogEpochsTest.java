package io.barnabas.remotelog.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.log.LeaderEpochs;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CatalogEpochsTest {
  private final Catalog catalog =
      new Catalog(
          new Catalog.Author(new Attempt(1, 1), 1, 2, 0),
          0,
          20,
          0,
          List.of(new LeaderEpochs.Entry(0, 0), new LeaderEpochs.Entry(2, 10)),
          List.of());

  @ParameterizedTest
  @CsvSource({"2,10,20", "2,14,20", "2,25,20", "3,7,7", "3,14,10"})
  void onlyAnotherEpochPartsACompactedLogFromTheCatalog(int epoch, long start, long common) {
    LeaderEpochs ofLog = new LeaderEpochs();
    ofLog.assign(0, 0);
    ofLog.assign(epoch, start);
    assertThat(catalog.endOfSharedEpoch(ofLog, 30)).isEqualTo(common);
  }
}
