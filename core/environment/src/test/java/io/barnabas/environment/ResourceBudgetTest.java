package io.barnabas.environment;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.environment.ResourceBudget.Share;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResourceBudgetTest {
  @Test
  void theSharesOfEachResourceLeaveHeadroom() {
    ResourceBudget budget = new ResourceBudget(100_000, 100_000, 100_000, 4);
    for (ResourceBudget.Resource resource : ResourceBudget.Resource.values()) {
      assertThat(
              Stream.of(Share.values())
                  .filter(it -> it.resource == resource)
                  .mapToLong(budget::of)
                  .sum())
          .isBetween(50_000L, 90_000L);
    }
  }

  @Test
  void shardsDivideAShare() {
    ResourceBudget budget = ResourceBudget.DEFAULT.withShards(4);
    assertThat(budget.perShard(Share.PARTITIONS)).isEqualTo(64 << 20);
  }

  @Test
  void manyShardsTakeAsLargeAnItemAsKafkasThreeNetworkThreads() {
    assertThat(ResourceBudget.DEFAULT.withShards(63).largestItem(Share.DECOMPRESSION))
        .isEqualTo(ResourceBudget.DEFAULT.withShards(3).perShard(Share.DECOMPRESSION));
  }
}
