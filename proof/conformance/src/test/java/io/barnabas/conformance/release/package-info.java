/**
 * What a release promises: its data, options and routes keep working, and its manual is current.
 */
package io.barnabas.conformance.release;
