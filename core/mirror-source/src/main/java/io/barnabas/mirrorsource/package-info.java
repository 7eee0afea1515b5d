/** Leaders that copy their partitions from another cluster; see docs/internals/mirroring.md. */
package io.barnabas.mirrorsource;
