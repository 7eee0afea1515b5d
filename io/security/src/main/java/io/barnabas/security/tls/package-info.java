/**
 * Keys, certificates and what is made of them: reads stores under the names of Kafka's {@code
 * ssl.*} settings, and makes the TLS end of a connection. Start reading at {@link
 * io.barnabas.network.tls.TlsContext}.
 */
@NullMarked
package io.barnabas.security.tls;

import org.jspecify.annotations.NullMarked;
