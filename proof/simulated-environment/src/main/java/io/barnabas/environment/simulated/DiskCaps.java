package io.barnabas.environment.simulated;

import io.barnabas.environment.Internal;

/** The limits of a cloud volume, and the time that each request takes. */
@Internal
public record DiskCaps(long bytesPerSecond, int requestsPerSecond, long latencyNs) {}
