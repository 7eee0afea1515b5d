/** {@code barnabas doctor}: says why clients can't connect, and what else will hurt soon. */
@NullMarked
package io.barnabas.cli.doctor;

import org.jspecify.annotations.NullMarked;
