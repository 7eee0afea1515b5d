package io.barnabas.broker.fetch;

import io.barnabas.replication.FetchOrigin;
import io.barnabas.replication.Reader;
import io.barnabas.replication.Reading;

/**
 * Who fetches, how much, and how long the fetch waits for it.
 *
 * @param maxBytes for all partitions together; the first batch is sent even if it is larger
 */
record FetchLimits(
    int maxWaitMs,
    int minBytes,
    int maxBytes,
    Reading reading,
    Reader reader,
    FetchOrigin origin,
    FetchFormat format) {}
