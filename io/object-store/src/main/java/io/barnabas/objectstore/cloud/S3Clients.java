package io.barnabas.objectstore.cloud;

import io.barnabas.config.ObjectStoreConfig;
import io.barnabas.environment.ObjectStoreException;
import io.barnabas.environment.ObjectStoreException.Reason;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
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
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsWebIdentityTokenFileCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** Configures the SDK's client. */
final class S3Clients {
  private S3Clients() {}

  static S3Client create(ObjectStoreConfig config, ObjectStoreConfig.S3 s3, Link link) {
    Region region = region(s3);
    S3ClientBuilder builder =
        S3Client.builder()
            .region(region)
            .credentialsProvider(credentials(config, s3, region))
            .forcePathStyle(s3.pathStyle())
            // UploadChecksums chooses a checksum that the store supports.
            .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
            .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
            .serviceConfiguration(it -> it.chunkedEncodingEnabled(false))
            .httpClient(link)
            .overrideConfiguration(
                it ->
                    it.addExecutionInterceptor(new DropAfterLostRace())
                        .retryStrategy(RetryMode.STANDARD));
    s3.endpoint().ifPresent(builder::endpointOverride);
    // With a proxy, even requests to a loopback endpoint cross the network.
    if (s3.endpoint().filter(it -> LoopbackSigning.suits(it) && !link.hasProxy(it)).isPresent()) {
      builder.putAuthScheme(new LoopbackSigning());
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

  private static AwsCredentialsProvider credentials(
      ObjectStoreConfig config, ObjectStoreConfig.S3 s3, Region region) {
    return s3.keys()
        .map(S3Clients::fixed)
        .orElseGet(
            () -> s3.isAlibaba() ? new AlibabaCredentials(config) : new Chain(config, region));
  }

  private static AwsCredentialsProvider fixed(ObjectStoreConfig.Keys keys) {
    return StaticCredentialsProvider.create(AwsBasicCredentials.create(keys.id(), keys.secret()));
  }

  /** Drops the connection after a 412. MinIO closes it, so reusing it would fail other requests. */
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

  /**
   * Wraps the SDK's credential chain, to distinguish missing credentials from an outage. Closed by
   * the S3 client.
   */
  private static final class Chain implements AwsCredentialsProvider, AutoCloseable {
    private final AwsCredentialsProvider chain;
    private final List<SdkAutoCloseable> parts;

    /**
     * Builds its own STS client for a web identity, as the SDK's ignores the configured proxy and
     * CA.
     */
    Chain(ObjectStoreConfig config, Region region) {
      if ((config.network().proxy().isPresent() || config.network().truststore().isPresent())
          && SdkSystemSetting.AWS_WEB_IDENTITY_TOKEN_FILE.getStringValue().isPresent()
          && SdkSystemSetting.AWS_ACCESS_KEY_ID.getStringValue().isEmpty()) {
        Link link = Link.toTokenService(config);
        StsClient sts =
            StsClient.builder()
                .region(region)
                .httpClient(link)
                .credentialsProvider(AnonymousCredentialsProvider.create())
                .build();
        var identity = StsWebIdentityTokenFileCredentialsProvider.builder().stsClient(sts).build();
        chain = identity;
        parts = List.of(identity, sts, link);
      } else {
        var standard = DefaultCredentialsProvider.builder().build();
        chain = standard;
        parts = List.of(standard);
      }
    }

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
      parts.forEach(SdkAutoCloseable::close);
    }
  }
}
