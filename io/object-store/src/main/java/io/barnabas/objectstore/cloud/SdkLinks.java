package io.barnabas.objectstore.cloud;

import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.utils.AttributeMap;

/**
 * Supplies a {@link Link} to the internal clients with which the AWS SDK assumes a role. The SDK's
 * default client would ignore the HTTPS proxy. The stores' class loader registers this service.
 */
public final class SdkLinks implements SdkHttpService, SdkHttpClient.Builder<SdkLinks> {
  @Override
  public SdkLinks createHttpClientBuilder() {
    return this;
  }

  @Override
  public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
    return Link.withoutSettings();
  }
}
