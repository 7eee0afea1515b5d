/** Real brokers for tests, with any Kafka client. */
@NullMarked
package io.barnabas.test;

import org.jspecify.annotations.NullMarked;
