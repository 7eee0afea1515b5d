/** kafka-transactions.sh: shows transactions, and ends those that hang. */
@NullMarked
package io.barnabas.cli.transactions;

import org.jspecify.annotations.NullMarked;
