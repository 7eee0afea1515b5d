/** Tests of tiered storage and of the packaged object stores, and S3 servers for other tests. */
@NullMarked
package io.barnabas.conformance.store;

import org.jspecify.annotations.NullMarked;
