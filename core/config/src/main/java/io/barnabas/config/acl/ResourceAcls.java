package io.barnabas.config.acl;

import java.util.function.Consumer;

/**
 * The ACLs about one type of resource, by the pattern of names. Immutable.
 *
 * @param literals by the whole name, which may be the wildcard
 * @param prefixes by the beginning
 */
record ResourceAcls(PrefixTree<Grants> literals, PrefixTree<Grants> prefixes) {
  static final ResourceAcls NONE = new ResourceAcls(PrefixTree.empty(), PrefixTree.empty());

  boolean contains(Acl acl) {
    return of(acl.resource()).of(acl.principal()).contains(acl);
  }

  ResourceAcls plus(Acl acl) {
    return with(acl.resource(), of(acl.resource()).plus(acl));
  }

  ResourceAcls minus(Acl acl) {
    return with(acl.resource(), of(acl.resource()).minus(acl));
  }

  ResourceAcls withoutWildcard() {
    return new ResourceAcls(literals.with(ResourcePattern.ANY_NAME, null), prefixes);
  }

  private Grants of(ResourcePattern pattern) {
    Grants grants =
        pattern.isPrefix() ? prefixes.get(pattern.name()) : literals.get(pattern.name());
    return grants == null ? Grants.NONE : grants;
  }

  private ResourceAcls with(ResourcePattern pattern, Grants grants) {
    boolean isGone = grants.byPrincipal().isEmpty();
    String name = pattern.name();
    return pattern.isPrefix()
        ? new ResourceAcls(literals, prefixes.with(name, isGone ? null : grants))
        : new ResourceAcls(literals.with(name, isGone ? null : grants), prefixes);
  }

  /** Gives the ACLs of every pattern that a name matches. */
  void forEachMatch(String name, Consumer<Grants> visitor) {
    visitLiteral(name, visitor);
    if (!name.equals(ResourcePattern.ANY_NAME)) {
      visitLiteral(ResourcePattern.ANY_NAME, visitor);
    }
    prefixes.forEachPrefix(name, visitor);
  }

  private void visitLiteral(String name, Consumer<Grants> visitor) {
    Grants grants = literals.get(name);
    if (grants != null) {
      visitor.accept(grants);
    }
  }
}
