package io.barnabas.config.token;

import io.barnabas.protocol.Principal;
import io.barnabas.protocol.metadata.DelegationTokenRecord;
import java.util.List;

/**
 * Lets whoever has its password act as its owner for a while. The password is kept nowhere: it
 * follows from the id and the cluster's secret. Times are milliseconds since 1970.
 *
 * @param requester who asked for it, perhaps for somebody else (KIP-373)
 * @param renewers who may renew and end it, beside the owner
 * @param expiryMs its last moment, unless it is renewed
 * @param maxMs no renewal goes beyond it
 */
public record DelegationToken(
    String id,
    Principal owner,
    Principal requester,
    List<Principal> renewers,
    long issuedMs,
    long expiryMs,
    long maxMs) {
  public static DelegationToken of(DelegationTokenRecord record) {
    return new DelegationToken(
        record.tokenId(),
        Principal.parse(record.owner()),
        Principal.parse(record.requester()),
        record.renewers().stream().map(Principal::parse).toList(),
        record.issueTimestamp(),
        record.expirationTimestamp(),
        record.maxTimestamp());
  }

  public DelegationTokenRecord toRecord() {
    return new DelegationTokenRecord()
        .tokenId(id)
        .owner(owner.toString())
        .requester(requester.toString())
        .renewers(renewers.stream().map(Principal::toString).toList())
        .issueTimestamp(issuedMs)
        .expirationTimestamp(expiryMs)
        .maxTimestamp(maxMs);
  }

  public boolean isOver(long nowMs) {
    return Math.min(expiryMs, maxMs) < nowMs;
  }

  /** Whether somebody is its owner, its requester or one of its renewers. */
  public boolean concerns(Principal principal) {
    return isRenewedBy(principal) || requester.equals(principal);
  }

  public boolean isRenewedBy(Principal principal) {
    return owner.equals(principal) || renewers.contains(principal);
  }
}
