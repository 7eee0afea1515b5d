package io.barnabas.conformance.group;

import io.barnabas.conformance.broker.SharedBroker;

@SharedBroker.WithoutFeatures
class MembershipWithoutFeaturesTest extends MembershipTest {}
