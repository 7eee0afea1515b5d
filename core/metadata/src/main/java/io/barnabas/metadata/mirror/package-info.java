/**
 * Links to other clusters and their mirror topics: how they are stored, and how they may change.
 */
package io.barnabas.metadata.mirror;
