/** Administers the links that mirror topics from other clusters. */
package io.barnabas.client.mirror;
