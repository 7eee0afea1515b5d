/** kafka-cluster-mirrors.sh. */
package io.barnabas.cli.mirrors;
