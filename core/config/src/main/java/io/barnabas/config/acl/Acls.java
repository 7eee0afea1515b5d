package io.barnabas.config.acl;

import io.barnabas.protocol.primitive.Uuid;
import java.util.EnumMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/**
 * All ACLs of a cluster. Immutable; one more, or one less, shares all the rest with those before.
 */
public final class Acls {
  public static final Acls NONE = new Acls(HashTreePMap.empty(), new EnumMap<>(ResourceType.class));

  private final PMap<Uuid, Acl> byId;
  private final EnumMap<ResourceType, ResourceAcls> byType;

  private Acls(PMap<Uuid, Acl> byId, EnumMap<ResourceType, ResourceAcls> byType) {
    this.byId = byId;
    this.byType = byType;
  }

  /** All, by the ids they have in the metadata log. */
  public PMap<Uuid, Acl> byId() {
    return byId;
  }

  public boolean contains(Acl acl) {
    return of(acl.resource().type()).contains(acl);
  }

  /** Those about one type of resource. */
  ResourceAcls of(ResourceType type) {
    return byType.getOrDefault(type, ResourceAcls.NONE);
  }

  public Acls plus(Uuid id, Acl acl) {
    Acls others = minus(id);
    ResourceAcls changed = others.of(acl.resource().type()).plus(acl);
    return new Acls(others.byId.plus(id, acl), others.with(acl.resource().type(), changed));
  }

  /** The same without the ACL of an id, which need not be there. */
  public Acls minus(Uuid id) {
    @Nullable Acl acl = byId.get(id);
    if (acl == null) {
      return this;
    }
    ResourceAcls changed = of(acl.resource().type()).minus(acl);
    return new Acls(byId.minus(id), with(acl.resource().type(), changed));
  }

  private EnumMap<ResourceType, ResourceAcls> with(ResourceType type, ResourceAcls changed) {
    EnumMap<ResourceType, ResourceAcls> all = new EnumMap<>(byType);
    all.put(type, changed);
    return all;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Acls that && byId.equals(that.byId);
  }

  @Override
  public int hashCode() {
    return byId.hashCode();
  }
}
