/** {@code kafka-acls.sh}: who may do what. */
@NullMarked
package io.barnabas.cli.acls;

import org.jspecify.annotations.NullMarked;
