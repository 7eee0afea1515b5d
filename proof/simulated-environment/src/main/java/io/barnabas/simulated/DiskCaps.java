package io.barnabas.simulated;

/** The limits of a cloud volume, and the time that each request takes. */
public record DiskCaps(long bytesPerSecond, int requestsPerSecond, long latencyNs) {}
