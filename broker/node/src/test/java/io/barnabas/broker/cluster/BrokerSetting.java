package io.barnabas.broker.cluster;

import io.barnabas.broker.simulated.WireClient;
import io.barnabas.protocol.message.IncrementalAlterConfigsRequest;
import io.barnabas.protocol.message.IncrementalAlterConfigsResponse;
import java.util.List;

/** Changes a broker setting at run time. */
final class BrokerSetting {
  private BrokerSetting() {}

  /** Returns the error message, if any. An empty {@code broker} sets the cluster-wide default. */
  static String set(WireClient client, String broker, String name, String value) {
    var resource =
        new IncrementalAlterConfigsRequest.AlterConfigsResource()
            .resourceType((byte) 4)
            .resourceName(broker)
            .configs(
                List.of(
                    new IncrementalAlterConfigsRequest.AlterableConfig().name(name).value(value)));
    IncrementalAlterConfigsResponse response =
        client.ask(1, new IncrementalAlterConfigsRequest().resources(List.of(resource)));
    return response.responses().getFirst().errorMessage();
  }
}
