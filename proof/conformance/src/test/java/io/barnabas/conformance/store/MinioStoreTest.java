package io.barnabas.conformance.store;

import org.junit.jupiter.api.Tag;

@Tag("long")
class MinioStoreTest extends S3ProxyStoreTest {
  @Override
  S3Server.Kind kind() {
    return S3Server.Kind.MINIO;
  }
}
