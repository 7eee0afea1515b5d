/** kafka-cluster-mirrors.sh. */
@Internal
package io.barnabas.cli.mirrors;

import io.barnabas.environment.Internal;
