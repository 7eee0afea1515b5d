package io.barnabas.objectstore.cloud;

import java.net.URI;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import software.amazon.awssdk.http.auth.aws.scheme.AwsV4AuthScheme;
import software.amazon.awssdk.http.auth.aws.signer.AwsV4HttpSigner;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignRequest;
import software.amazon.awssdk.http.auth.spi.signer.AsyncSignedRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignRequest;
import software.amazon.awssdk.http.auth.spi.signer.SignedRequest;
import software.amazon.awssdk.identity.spi.AwsCredentialsIdentity;
import software.amazon.awssdk.identity.spi.IdentityProvider;
import software.amazon.awssdk.identity.spi.IdentityProviders;

/**
 * Signs requests to a loopback gateway as the SDK does for HTTPS: the signature covers the checksum
 * header, but no SHA-256 of the body. That hash only protects plain HTTP against tampering on the
 * network.
 */
final class LoopbackSigning implements AwsV4AuthScheme, AwsV4HttpSigner {
  private static final Set<String> HOSTS = Set.of("localhost", "127.0.0.1", "[::1]");

  private final AwsV4HttpSigner standard = AwsV4HttpSigner.create();

  static boolean suits(URI endpoint) {
    return HOSTS.contains(String.valueOf(endpoint.getHost()));
  }

  @Override
  public String schemeId() {
    return SCHEME_ID;
  }

  @Override
  public IdentityProvider<AwsCredentialsIdentity> identityProvider(IdentityProviders providers) {
    return providers.identityProvider(AwsCredentialsIdentity.class);
  }

  @Override
  public AwsV4HttpSigner signer() {
    return this;
  }

  @Override
  public SignedRequest sign(SignRequest<? extends AwsCredentialsIdentity> request) {
    return standard
        .sign(request.toBuilder().payload(null).putProperty(PAYLOAD_SIGNING_ENABLED, false).build())
        .copy(it -> it.payload(request.payload().orElse(null)));
  }

  @Override
  public CompletableFuture<AsyncSignedRequest> signAsync(
      AsyncSignRequest<? extends AwsCredentialsIdentity> request) {
    return standard.signAsync(request);
  }
}
