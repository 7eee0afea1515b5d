/** Collects, stores and counts log lines, with Spring Boot. */
@NullMarked
package io.barnabas.examples.pipeline;

import org.jspecify.annotations.NullMarked;
