/** Tools whose output tells a test what a producer or a consumer has seen. */
@NullMarked
package io.barnabas.cli.verifiable;

import org.jspecify.annotations.NullMarked;
