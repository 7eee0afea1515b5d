package io.barnabas.objectstore.s3;

import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import io.barnabas.metadata.config.ObjectStoreConfig;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.SdkSystemSetting;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.retry.RetryMode;
import software.amazon.awssdk.http.Abortable;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.http.apache5.ProxyConfiguration;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;

/** Configures the SDK's client. */
final class S3Clients {
  private S3Clients() {}

  static S3Client create(
      ObjectStoreConfig config, ObjectStoreConfig.S3 s3, ScheduledExecutorService timer) {
    Duration timeout = Duration.ofMillis(config.timeoutMs());
    Apache5HttpClient.Builder http =
        Apache5HttpClient.builder()
            .maxConnections(2 * config.threads())
            .socketTimeout(timeout)
            .useIdleConnectionReaper(false);
    S3ClientBuilder builder =
        S3Client.builder()
            .region(region(s3))
            .credentialsProvider(s3.keys().map(S3Clients::fixed).orElseGet(Chain::new))
            .forcePathStyle(s3.pathStyle())
            // UploadChecksums chooses one that the store knows.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
            .httpClientBuilder(http)
            // This timeout closes the connection, which frees the thread of an expired request.
            .overrideConfiguration(
                it ->
                    it.apiCallTimeout(timeout)
                        .scheduledExecutorService(timer)
                        .addExecutionInterceptor(new DropAfterLostRace())
                        .retryStrategy(RetryMode.STANDARD));
    s3.endpoint().ifPresent(builder::endpointOverride);
    // A proxy needs the SDK's route planner, and is reached over the network.
    if (ProxyConfiguration.builder().build().host() == null) {
      http.httpRoutePlanner(new LargeWrites());
      if (s3.endpoint().filter(LoopbackSigning::suits).isPresent()) {
        builder.putAuthScheme(new LoopbackSigning());
      }
    }
    return builder.build();
  }

  private static Region region(ObjectStoreConfig.S3 s3) {
    try {
      return s3.region()
          .or(SdkSystemSetting.AWS_REGION::getStringValue)
          .map(Region::of)
          .orElseGet(
              () ->
                  s3.endpoint().isPresent()
                      ? Region.US_EAST_1
                      : new DefaultAwsRegionProviderChain().getRegion());
    } catch (SdkException e) {
      throw new ObjectStoreException(
          Reason.MISCONFIGURED, "no region is known; set remote.storage.s3.region");
    }
  }

  private static AwsCredentialsProvider fixed(ObjectStoreConfig.Keys keys) {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(keys.id(), keys.secret()));
  }

  /** MinIO closes a connection after a 412. Left in the pool, it would fail other requests. */
  private static final class DropAfterLostRace implements ExecutionInterceptor {
    @Override
    public Optional<InputStream> modifyHttpResponseContent(
        Context.ModifyHttpResponse context, ExecutionAttributes attributes) {
      if (context.httpResponse().statusCode() == S3Bucket.PRECONDITION_FAILED
          && context.responseBody().orElse(null) instanceof Abortable body) {
        body.abort();
        return Optional.of(InputStream.nullInputStream());
      }
      return context.responseBody();
    }
  }

  /** The SDK's chain, with a failure that can be told from an outage. The client closes it. */
  private static final class Chain implements AwsCredentialsProvider, AutoCloseable {
    private final DefaultCredentialsProvider chain = DefaultCredentialsProvider.builder().build();

    @Override
    public AwsCredentials resolveCredentials() {
      try {
        return chain.resolveCredentials();
      } catch (SdkException e) {
        throw new ObjectStoreException(
            Reason.DENIED,
            "no credentials; give this process an AWS role, or set remote.storage.s3.access.key.id"
                + " and remote.storage.s3.secret.access.key. "
                + e.getMessage());
      }
    }

    @Override
    public void close() {
      chain.close();
    }
  }
}
