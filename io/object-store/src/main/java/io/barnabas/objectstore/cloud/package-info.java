/**
 * The HTTP object stores. Each store loads this package in its own class loader with its own
 * libraries. No other package may therefore refer to this one, and classes that the stores share
 * may depend only on the HTTP client.
 */
@NullMarked
package io.barnabas.objectstore.cloud;

import org.jspecify.annotations.NullMarked;
