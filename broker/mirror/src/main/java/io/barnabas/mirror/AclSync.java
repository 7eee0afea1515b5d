package io.barnabas.mirror;

import static io.barnabas.environment.Stages.recovery;

import io.barnabas.broker.cluster.InternalTopics;
import io.barnabas.config.acl.Acl;
import io.barnabas.config.acl.Acls;
import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.HostPattern;
import io.barnabas.config.acl.Operation;
import io.barnabas.environment.Stages;
import io.barnabas.metadata.controller.Command;
import io.barnabas.metadata.image.TopicImage;
import io.barnabas.metadata.mirror.MirrorLink;
import io.barnabas.protocol.ApiKey;
import io.barnabas.protocol.ErrorCode;
import io.barnabas.protocol.Principal;
import io.barnabas.protocol.message.CreateAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest;
import io.barnabas.protocol.message.DeleteAclsRequest.DeleteAclsFilter;
import io.barnabas.protocol.message.DescribeAclsRequest;
import io.barnabas.protocol.message.DescribeAclsResponse;
import io.barnabas.protocol.mirror.MirrorCommand;
import io.barnabas.protocol.mirror.MirrorState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Applies an {@link AclPlan} in an order that never grants too much. The link records each ACL
 * before creating it, so that it revokes only its own copies, even after a crash. Confined to the
 * home shard.
 */
final class AclSync {
  private static final byte ANY = 1;
  private static final int BATCH = 200;
  private static final int PAUSE_MS_PER_ACL = 2;

  /**
   * A DENY ACL for this principal protects a resource that would be open to everyone if it had no
   * ACLs.
   */
  private static final Principal NOBODY = new Principal("Mirror", "nobody");

  private final MirrorLink link;
  private final Destination local;
  private List<Note> notes = new ArrayList<>();
  private long notBeforeMs = Long.MIN_VALUE;

  AclSync(MirrorLink link, Destination local) {
    this.link = link;
    this.local = local;
  }

  Stream<Note> notCopied() {
    return notes.stream();
  }

  boolean isDue() {
    return local.nowMs() >= notBeforeMs;
  }

  /**
   * Copies the ACLs.
   *
   * @param fresh the topics whose mirrors are created once this call has succeeded
   */
  CompletionStage<Void> copy(Source source, List<String> fresh, Set<String> groups) {
    if (!link.copiesAcls()) {
      notBeforeMs = Long.MAX_VALUE;
      return noted().isEmpty()
          ? Stages.done()
          : skip("ACLs copied earlier remain, and revocations at the source are no longer applied");
    }
    if (!local.enforcesAcls()) {
      return skip("this cluster has no authorizer, or a plugin with its own rules");
    }
    if (fresh.isEmpty()
        && local
            .mirrors(link.name(), MirrorState.MIRRORING, MirrorState.DRAINING, MirrorState.PAUSED)
            .isEmpty()) {
      return Stages.done();
    }
    var all =
        new DescribeAclsRequest()
            .resourceTypeFilter(ANY)
            .resourceNameFilter(null)
            .patternTypeFilter(ANY)
            .principalFilter(null)
            .hostFilter(null)
            .operation(ANY)
            .permissionType(ANY);
    notBeforeMs = Long.MIN_VALUE;
    return source
        .ask(ApiKey.DESCRIBE_ACLS, all, DescribeAclsResponse.class)
        .exceptionallyCompose(
            recovery(
                failure ->
                    Responses.isDenial(failure)
                        ? CompletableFuture.completedStage(
                            new DescribeAclsResponse()
                                .errorCode(ErrorCode.UNSUPPORTED_VERSION.code()))
                        : CompletableFuture.failedStage(failure)))
        .thenCompose(
            response -> {
              ErrorCode error = Responses.error(response.errorCode());
              if (Responses.isDenial(error) && noted().isEmpty()) {
                notBeforeMs = local.nowMs() + Responses.DENIAL_PAUSE_MS;
                return skip(
                    "they can't be read from the source (%s); the link's user needs Describe on the source cluster"
                        .formatted(error));
              }
              Responses.check(
                  response.errorCode(),
                  "Revoked ACLs may still apply here: reading the source's ACLs");
              long count =
                  local.image().acls().byId().size()
                      + response.resources().stream().mapToLong(it -> it.acls().size()).sum();
              return apply(source, response, scope(fresh, groups))
                  .thenRun(() -> notBeforeMs = local.nowMs() + count * PAUSE_MS_PER_ACL);
            });
  }

  private CompletionStage<Void> skip(String reason) {
    notes = List.of(new Note("acls", "*", reason));
    return Stages.done();
  }

  private Set<Long> noted() {
    return MirrorLink.of(local.image(), link.name()).map(MirrorLink::copiedAcls).orElse(Set.of());
  }

  private AclPlan.Scope scope(List<String> fresh, Set<String> groups) {
    NavigableSet<String> mirrors = new TreeSet<>(fresh);
    mirrors.removeIf(it -> local.image().topics().find(it) != null);
    Set<String> promoted = new HashSet<>();
    local
        .mirrors(link.name(), MirrorState.values())
        .forEach(it -> (it.isPromoted() ? promoted : mirrors).add(it.name()));
    NavigableSet<String> own =
        local.image().topics().all().stream()
            .map(TopicImage::name)
            .filter(
                it ->
                    !mirrors.contains(it) && !promoted.contains(it) && !InternalTopics.contains(it))
            .collect(Collectors.toCollection(TreeSet::new));
    return new AclPlan.Scope(mirrors, promoted, own, link.groups(), new TreeSet<>(groups));
  }

  private CompletionStage<Void> apply(
      Source source, DescribeAclsResponse described, AclPlan.Scope scope) {
    Acls present = local.image().acls();
    Set<Long> stale = new TreeSet<>(noted());
    Set<Acl> copies = new LinkedHashSet<>();
    for (Acl acl : present.byId().values()) {
      if (stale.remove(hash(acl))) {
        copies.add(acl);
      }
    }
    AclPlan plan = new AclPlan(described.resources(), copies, scope);
    notes = plan.notes();
    present.byId().values().stream()
        .filter(it -> !copies.contains(it) && plan.exceedsSource(it))
        .forEach(
            it ->
                notes.add(
                    AclPlan.note(
                        it,
                        "the source does not have it; it was created in this cluster, and is kept")));
    List<Acl> added = plan.wanted().stream().filter(it -> !present.contains(it)).toList();
    added.forEach(it -> stale.remove(hash(it)));
    plan.revoked().forEach(it -> stale.add(hash(it)));
    return source
        .inBatches(placeholders(plan), BATCH, this::create)
        .thenCompose(_ -> source.inBatches(of(plan.revoked(), true), BATCH, this::delete))
        .thenCompose(_ -> source.inBatches(of(added, false), BATCH, this::noteAndCreate))
        .thenCompose(_ -> source.inBatches(of(added, true), BATCH, this::noteAndCreate))
        .thenCompose(_ -> source.inBatches(of(plan.revoked(), false), BATCH, this::delete))
        .thenCompose(
            _ ->
                stale.isEmpty()
                    ? Stages.done()
                    : local.submit(
                        link.name(), new MirrorCommand.NoteAcls(List.of(), List.copyOf(stale))));
  }

  private List<Acl> placeholders(AclPlan plan) {
    if (local.config().authorizer().filter(Authorizer::allowsWithoutAcls).isEmpty()) {
      return List.of();
    }
    notes.add(
        new Note(
            "acls",
            "*",
            "allow.everyone.if.no.acl.found is true here, so a mirror without ACLs is open to all"));
    return plan.revoked().stream()
        .map(it -> new Acl(it.resource(), NOBODY, HostPattern.of("*"), Operation.ALL, false))
        .distinct()
        .toList();
  }

  private static List<Acl> of(List<Acl> acls, boolean allows) {
    return acls.stream().filter(it -> it.allows() == allows).toList();
  }

  private CompletionStage<Void> noteAndCreate(List<Acl> acls) {
    return local
        .submit(
            link.name(),
            new MirrorCommand.NoteAcls(acls.stream().map(AclSync::hash).toList(), List.of()))
        .thenCompose(_ -> create(acls));
  }

  static CreateAclsRequest creation(List<Acl> acls) {
    return new CreateAclsRequest().creations(acls.stream().map(Acl::toCreation).toList());
  }

  private CompletionStage<Void> create(List<Acl> acls) {
    return local
        .submit(new Command.CreateAcls(creation(acls)))
        .thenCompose(
            response -> {
              List<Acl> created = new ArrayList<>();
              for (int i = 0; i < acls.size(); i++) {
                var result = response.results().get(i);
                Acl acl = acls.get(i);
                if (result.errorCode() == ErrorCode.NONE.code()) {
                  created.add(acl);
                } else if (acl.allows()) {
                  notes.add(
                      AclPlan.note(
                          acl, Responses.describe(result.errorCode(), result.errorMessage())));
                } else {
                  Responses.check(result.errorCode(), "Copying the ACL " + AclPlan.text(acl));
                }
              }
              // Wait for the new ACLs, because the next sync forgets copies that are not in the
              // image.
              return local.awaitImage(image -> created.stream().allMatch(image.acls()::contains));
            });
  }

  static DeleteAclsRequest deletion(List<Acl> acls) {
    return new DeleteAclsRequest()
        .filters(
            acls.stream()
                .map(
                    it ->
                        new DeleteAclsFilter()
                            .resourceTypeFilter(it.resource().type().id())
                            .resourceNameFilter(it.resource().name())
                            .patternTypeFilter(it.resource().kindId())
                            .principalFilter(it.principal().toString())
                            .hostFilter(it.host().text())
                            .operation(it.operation().id())
                            .permissionType(it.permissionId()))
                .toList());
  }

  private CompletionStage<Void> delete(List<Acl> acls) {
    return local
        .submit(new Command.DeleteAcls(deletion(acls)))
        .thenAccept(
            response ->
                response
                    .filterResults()
                    .forEach(it -> Responses.check(it.errorCode(), "Revoking an ACL")));
  }

  /** The hash is stored in the metadata, so this algorithm must never change. */
  private static long hash(Acl acl) {
    String fields =
        Stream.<Object>of(
                acl.resource().type().id(),
                acl.resource().kindId(),
                acl.operation().id(),
                acl.permissionId(),
                acl.host().text(),
                acl.principal(),
                acl.resource().name())
            .map(String::valueOf)
            .collect(Collectors.joining("\0"));
    UUID digest = UUID.nameUUIDFromBytes(fields.getBytes(StandardCharsets.UTF_8));
    return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
  }
}
