/** Makes certificates: an authority of one's own, and what it signs. */
@NullMarked
package io.barnabas.network.tls.issue;

import org.jspecify.annotations.NullMarked;
