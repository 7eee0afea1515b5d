package io.barnabas.broker.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.barnabas.broker.simulated.SimulatedBroker;
import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Message;
import io.barnabas.protocol.message.ApiVersionsRequest;
import io.barnabas.protocol.message.ApiVersionsResponse;
import io.barnabas.protocol.message.ApiVersionsResponse.ApiVersion;
import io.barnabas.protocol.message.MetadataRequest;
import io.barnabas.protocol.message.MetadataResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

class ApiTableTest {
  private static ServedApi<Message> served(ApiKey apiKey) {
    return ServedApi.of(
        apiKey,
        _ -> {
          throw new AssertionError("not called");
        });
  }

  @Test
  void advertisesWhatItsHandlersServeInTheOrderOfTheKeys() {
    ApiTable table = new ApiTable(List.of(served(ApiKey.METADATA), served(ApiKey.PRODUCE)));

    assertThat(table.versions())
        .extracting(ApiVersion::apiKey)
        .containsExactly(ApiKey.PRODUCE.id(), ApiKey.METADATA.id());
    assertThat(table.versions())
        .allSatisfy(v -> assertThat(v.maxVersion()).isGreaterThan(v.minVersion()));
  }

  @Test
  void leavesOutWhatIsUnstableOrTooOld() {
    ApiTable table =
        new ApiTable(
            List.of(
                served(ApiKey.INIT_PRODUCER_ID),
                ServedApi.since(1, ApiKey.OFFSET_COMMIT, _ -> {})));

    assertThat(table.versions())
        .extracting(ApiVersion::minVersion, ApiVersion::maxVersion)
        .containsExactly(
            tuple((short) 1, ApiKey.OFFSET_COMMIT.highestVersion()),
            tuple((short) 0, (short) (ApiKey.INIT_PRODUCER_ID.highestVersion() - 1)));
  }

  @Test
  void twoHandlersOfOneApiAreRefused() {
    List<ServedApi<?>> twice = List.of(served(ApiKey.FETCH), served(ApiKey.FETCH));

    assertThatThrownBy(() -> new ApiTable(twice))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("FETCH");
  }

  @Test
  void aBrokerAdvertisesProduceFromVersionZeroAndFetchUpToTopicIds() {
    ApiVersionsResponse answer =
        SimulatedBroker.started(1).connect().ask(0, new ApiVersionsRequest());

    assertThat(answer.apiKeys())
        .anySatisfy(
            produce -> {
              assertThat(produce.apiKey()).isEqualTo(ApiKey.PRODUCE.id());
              assertThat(produce.minVersion()).isZero();
            })
        .anySatisfy(
            fetch -> {
              assertThat(fetch.apiKey()).isEqualTo(ApiKey.FETCH.id());
              assertThat(fetch.minVersion()).isZero();
              assertThat(fetch.maxVersion()).isGreaterThanOrEqualTo((short) 13);
            });
  }

  @Test
  void aBrokerRefusesAClientThatWantsAnotherClusterOrNode() {
    WireClient client = SimulatedBroker.started(1).connect();
    MetadataResponse own = client.ask(12, new MetadataRequest());
    int node = own.brokers().getFirst().nodeId();

    assertThat(greet(client, own.clusterId(), node)).isEqualTo(ErrorCode.NONE);
    assertThat(greet(client, null, -1)).isEqualTo(ErrorCode.NONE);
    assertThat(greet(client, "other", node)).isEqualTo(ErrorCode.REBOOTSTRAP_REQUIRED);
    assertThat(greet(client, own.clusterId(), node + 1)).isEqualTo(ErrorCode.REBOOTSTRAP_REQUIRED);
    assertThat(greet(client, own.clusterId(), -1)).isEqualTo(ErrorCode.INVALID_REQUEST);
    assertThat(greet(client, null, node)).isEqualTo(ErrorCode.INVALID_REQUEST);
  }

  private static ErrorCode greet(WireClient client, String clusterId, int nodeId) {
    var request = new ApiVersionsRequest().clientSoftwareName("test").clientSoftwareVersion("1");
    ApiVersionsResponse answer = client.ask(5, request.clusterId(clusterId).nodeId(nodeId));
    return ErrorCode.forCode(answer.errorCode());
  }
}
