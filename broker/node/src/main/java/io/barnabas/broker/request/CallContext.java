package io.barnabas.broker.request;

import io.barnabas.broker.metrics.ShardMetrics;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * What all calls of one connection share.
 *
 * @param apis what is served where the requests come in
 * @param closeActions what is to be done when the connection closes
 * @param nextRequestActions what is to be done when another request comes
 * @param software the name in the client's last ApiVersions request; null before the first
 */
record CallContext(
    ApiTable apis,
    CallActions closeActions,
    CallActions nextRequestActions,
    Pace pace,
    ShardMetrics metrics,
    AtomicReference<@Nullable String> software,
    AtomicReference<String> softwareVersion) {}
