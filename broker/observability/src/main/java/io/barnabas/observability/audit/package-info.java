/** The audit log of a node, or of a console that runs alone. */
@NullMarked
package io.barnabas.observability.audit;

import org.jspecify.annotations.NullMarked;
