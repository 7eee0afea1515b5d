/** Tests the HTTP proxy, and the HTTP layer that the servers share, on real brokers. */
package io.barnabas.conformance.http;
