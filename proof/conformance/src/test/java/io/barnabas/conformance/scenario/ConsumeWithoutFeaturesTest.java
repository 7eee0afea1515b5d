package io.barnabas.conformance.scenario;

import io.barnabas.conformance.broker.SharedBroker;

@SharedBroker.WithoutFeatures
class ConsumeWithoutFeaturesTest extends ConsumeTest {}
