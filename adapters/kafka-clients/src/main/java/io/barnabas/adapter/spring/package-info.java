/** Has Spring Kafka use our producer and consumer. */
@NullMarked
package io.barnabas.adapter.spring;

import org.jspecify.annotations.NullMarked;
