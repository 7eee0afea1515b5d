/** The image's entry point, without a container engine. */
package io.barnabas.conformance.container;
