/** The Helm chart, with real Helm and a real control plane. */
package io.barnabas.conformance.kubernetes;
