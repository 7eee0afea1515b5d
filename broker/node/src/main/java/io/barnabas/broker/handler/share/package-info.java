/** The APIs with which share consumers fetch and acknowledge, and brokers keep their state. */
@NullMarked
package io.barnabas.broker.handler.share;

import org.jspecify.annotations.NullMarked;
