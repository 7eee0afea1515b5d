package io.barnabas.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Operation;
import io.barnabas.config.acl.Requester;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.ImageDelta;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AccessControlTest {
  @Test
  void aControllerThatHasNotReadTheAclsServesOnlySuperUsers() {
    ClusterImage unread = ClusterImage.empty("c");
    assertThat(mayVote("node", unread)).isTrue();
    assertThat(mayVote("ann", unread)).isFalse();
    assertThat(mayVote("ann", new ImageDelta(unread).applyUpTo(7))).isTrue();
  }

  private static boolean mayVote(String user, ClusterImage image) {
    return AccessControl.ofController(
            Optional.of(new Authorizer(Set.of("User:node"), true)), () -> image, null)
        .of(Requester.of(Principal.ofUser(user), InetAddress.getLoopbackAddress()), ApiKey.VOTE)
        .coverCluster(Operation.CLUSTER_ACTION);
  }
}
