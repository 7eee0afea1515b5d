package io.barnabas.client.admin;

import io.barnabas.client.Cluster;
import io.barnabas.client.ServerErrorException;
import io.barnabas.protocol.login.ScramMechanism;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialDeletion;
import io.barnabas.protocol.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.barnabas.protocol.message.AlterUserScramCredentialsResponse;
import io.barnabas.protocol.message.DescribeUserScramCredentialsRequest;
import io.barnabas.protocol.message.DescribeUserScramCredentialsResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Manages the users that log in by SCRAM (KIP-554).
 *
 * <pre>{@code
 * Set<String> users = new ScramAdmin(cluster).users().keySet();
 * }</pre>
 */
public final class ScramAdmin {
  private static final int SALT_BYTES = 18;

  private final Cluster cluster;

  public ScramAdmin(Cluster cluster) {
    this.cluster = cluster;
  }

  /**
   * Gives a user a password; the broker never sees it. Takes milliseconds for the arithmetic. The
   * salt is fixed for each cluster and user, so setting the same password again changes nothing,
   * and closes no connection.
   */
  public void put(String user, ScramMechanism mechanism, String password, int iterations) {
    byte[] salt =
        Arrays.copyOf(
            mechanism.hash(
                (cluster.view().clusterId() + " " + user).getBytes(StandardCharsets.UTF_8)),
            SALT_BYTES);
    alter(
        new AlterUserScramCredentialsRequest()
            .upsertions(
                List.of(
                    new ScramCredentialUpsertion()
                        .name(user)
                        .mechanism(mechanism.id())
                        .iterations(iterations)
                        .salt(ByteBuffer.wrap(salt))
                        .saltedPassword(
                            ByteBuffer.wrap(mechanism.salt(password, salt, iterations))))));
  }

  /** Takes a user's password away. */
  public void delete(String user, ScramMechanism mechanism) {
    alter(
        new AlterUserScramCredentialsRequest()
            .deletions(
                List.of(new ScramCredentialDeletion().name(user).mechanism(mechanism.id()))));
  }

  private void alter(AlterUserScramCredentialsRequest request) {
    AlterUserScramCredentialsResponse response =
        cluster.askController(request, AlterUserScramCredentialsResponse.class);
    response
        .results()
        .forEach(result -> ServerErrorException.check(result.errorCode(), result.errorMessage()));
  }

  /** All users, each with its mechanisms as {@code SCRAM-SHA-256=iterations=4096}. */
  public SortedMap<String, List<String>> users() {
    DescribeUserScramCredentialsResponse response =
        cluster.askAny(
            new DescribeUserScramCredentialsRequest().users(List.of()),
            DescribeUserScramCredentialsResponse.class);
    ServerErrorException.check(response.errorCode(), response.errorMessage());
    SortedMap<String, List<String>> users = new TreeMap<>();
    for (var result : response.results()) {
      users.put(
          result.user(),
          result.credentialInfos().stream()
              .map(info -> name(info.mechanism()) + "=iterations=" + info.iterations())
              .toList());
    }
    return users;
  }

  private static String name(byte mechanism) {
    return ScramMechanism.forId(mechanism).map(ScramMechanism::saslName).orElse("UNKNOWN");
  }
}
