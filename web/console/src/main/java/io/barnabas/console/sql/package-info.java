/** Queries over a topic's messages, in the part of SQL that makes sense for them. */
@NullMarked
package io.barnabas.console.sql;

import org.jspecify.annotations.NullMarked;
