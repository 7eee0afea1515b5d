/** Object stores: one contract for all, and S3 servers for other tests. */
@NullMarked
package io.barnabas.conformance.store;

import org.jspecify.annotations.NullMarked;
