package io.barnabas.conformance.group;

import io.barnabas.conformance.broker.SharedBroker;
import org.junit.jupiter.api.Tag;

@SharedBroker.WithoutFeatures
@Tag("long")
class MembershipWithoutFeaturesTest extends MembershipTest {}
