package io.barnabas.conformance.transaction;

import io.barnabas.conformance.broker.SharedBroker;

@SharedBroker.WithoutFeatures
class TransactionsWithoutFeaturesTest extends TransactionsTest {}
