package io.barnabas.conformance.group;

import org.junit.jupiter.api.Tag;
import io.barnabas.conformance.broker.SharedBroker;

@SharedBroker.WithoutFeatures
@Tag("long")
class MembershipWithoutFeaturesTest extends MembershipTest {}
