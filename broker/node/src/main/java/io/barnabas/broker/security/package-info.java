/** What each listener and each connection to another node needs before requests are served. */
@NullMarked
package io.barnabas.broker.security;

import org.jspecify.annotations.NullMarked;
