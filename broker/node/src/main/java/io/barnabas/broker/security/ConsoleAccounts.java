package io.barnabas.broker.security;

import io.barnabas.broker.access.ScheduledWrites;
import io.barnabas.config.BrokerConfig;
import io.barnabas.config.InvalidConfigException;
import io.barnabas.config.acl.Authorizer;
import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.ResourceType;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.config.oidc.OidcSettings;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.image.EffectiveConfig;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.Permit;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Lets users of the broker into its console. There they may do what their ACLs allow. */
public final class ConsoleAccounts implements Accounts {
  private static final String MANAGED = "console.users.pattern";

  /** No ACL can name a type with a colon, so only those of groups and of everybody apply. */
  private static final Principal NAMELESS = new Principal(":", "");

  private final List<CurrentMechanisms> listeners;
  private final Optional<Authorizer> authorizer;
  private final Supplier<ClusterImage> image;

  /** Turning a mechanism off must not open the console. */
  private final boolean hadPasswords;

  private final BrokerConfig config;
  private final Pattern managed;
  private @Nullable Object followed;
  private BrokerConfig effective;
  private boolean authenticates;

  /** The users who can log in at any listener, without bootstrap users that were deleted. */
  public ConsoleAccounts(
      BrokerConfig config, Supplier<ClusterImage> image, BootstrapUsers bootstrap) {
    listeners =
        config.listeners().bound().stream()
            .filter(listener -> listener.protocol().hasLogin())
            .map(listener -> mechanisms(config, listener.name(), image, bootstrap))
            .toList();
    authorizer = config.authorizer();
    this.image = image;
    hadPasswords = havePasswords();
    this.config = config;
    effective = config;
    authenticates = config.authenticatesClients();
    try {
      managed = Pattern.compile(Objects.toString(config.textOf("console", MANAGED), "").strip());
    } catch (PatternSyntaxException e) {
      throw new InvalidConfigException(MANAGED + " is invalid: " + e.getDescription(), e);
    }
  }

  @Override
  public boolean mayManage(String user) {
    return managed.matcher(user).matches();
  }

  /** The accounts of a node, which go through its plugins if it has any. */
  public static Accounts of(BrokerConfig config, Supplier<ClusterImage> image, Network network) {
    ConsoleAccounts builtIn = new ConsoleAccounts(config, image, network.bootstrapUsers());
    if (network.plugins().peers().isEmpty()) {
      return builtIn;
    }
    List<LoginTerms> terms =
        builtIn.listeners.stream()
            .map(it -> LoginTerms.of(config, it.listener(), it, network))
            .toList();
    return new PluginAccounts(builtIn, terms, network.plugins(), Optional.empty());
  }

  private boolean havePasswords() {
    return listeners.stream().anyMatch(mechanisms -> mechanisms.get().havePasswords());
  }

  /** Nobody types a token. */
  private static CurrentMechanisms mechanisms(
      BrokerConfig config,
      String listener,
      Supplier<ClusterImage> image,
      BootstrapUsers bootstrap) {
    return new CurrentMechanisms(
        config,
        listener,
        image,
        _ -> {
          throw new IllegalStateException();
        },
        bootstrap);
  }

  @Override
  public boolean isEmpty() {
    return !hadPasswords && !havePasswords();
  }

  /** Once it has, the console stays closed until the next start. */
  @Override
  public synchronized boolean hasAuthentication() {
    authenticates = authenticates || effectiveConfig().authenticatesClients();
    return authenticates;
  }

  @SuppressWarnings("ReferenceEquality")
  private synchronized BrokerConfig effectiveConfig() {
    ClusterImage now = image.get();
    if (now.configs() != followed) {
      followed = now.configs();
      effective = EffectiveConfig.of(config, now);
    }
    return effective;
  }

  @Override
  public boolean accepts(String user, String password) {
    return listeners.stream().anyMatch(mechanisms -> mechanisms.get().accept(user, password));
  }

  @Override
  public Permit permitOf(String user, String address) {
    return permitOf(Requester.of(Principal.ofUser(user), InetAddress.ofLiteral(address)));
  }

  Permit permitOf(Requester who) {
    UserGroups groups =
        listeners.stream().allMatch(it -> it.groupsOfPlainLogin().isComplete())
            ? UserGroups.NONE
            : UserGroups.UNKNOWN;
    return authorizer
        .<Permit>map(
            it ->
                (operation, type, name) ->
                    it.allows(image.get().acls(), who, groups, operation, type, name))
        .map(this::withTargets)
        .orElse(Permit.EVERYTHING);
  }

  Permit withTargets(Permit permit) {
    return ScheduledWrites.checkedBy(permit, image);
  }

  /**
   * If a listener may have another user of this name, the name's DENY ACLs apply, but not its ALLOW
   * ACLs. Refusing the login instead would let one more ACL take all of a user's access away.
   */
  @Override
  public Permit permitOfSignOn(String user, UserGroups groups, String address) {
    Permit own = permitOfMember(Principal.ofUser(user), groups, address);
    if (listenerThatMayHave(user).isEmpty()) {
      return withTargets(own);
    }
    Permit nameless = permitOfMember(NAMELESS, groups, address);
    return withTargets(
        (operation, type, name) ->
            own.allows(operation, type, name) && nameless.allows(operation, type, name));
  }

  /**
   * Without an ACL on the cluster, allow.everyone.if.no.acl.found would admit all of a public
   * provider's users.
   */
  private Permit permitOfMember(Principal principal, UserGroups groups, String address) {
    Requester who = Requester.of(principal, InetAddress.ofLiteral(address));
    Authorizer strict = new Authorizer(superUsers(), false);
    return (operation, type, name) ->
        (type == ResourceType.CLUSTER ? strict : authorizer.orElse(strict))
            .allows(image.get().acls(), who, groups, operation, type, name);
  }

  @Override
  public boolean isLocalName(String user) {
    Principal principal = Principal.ofUser(user);
    return principal.equals(Principal.ANONYMOUS)
        || superUsers().contains(principal.toString())
        || !image.get().users().credentials(user).isEmpty()
        || isConfigured(user);
  }

  @Override
  public boolean hasPasswordUser(String user) {
    return isConfigured(user)
        || (havePasswords() && !image.get().users().credentials(user).isEmpty());
  }

  private boolean isConfigured(String user) {
    return listeners.stream().anyMatch(it -> it.get().configuredUsers().contains(user));
  }

  @Override
  public Optional<String> whyPasswordIsFixed(String user) {
    if (listeners.stream().anyMatch(it -> it.get().hasPlainUser(user))) {
      return Optional.of(
          user + " has a PLAIN password in the brokers' sasl.jaas.config; change it there");
    }
    if (listeners.stream().anyMatch(it -> it.get().isOfNodes(user))) {
      return Optional.of(
          "the nodes log in as %s, and could not after a restart. Give them a login of their own with barnabas secure first"
              .formatted(user));
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> listenerSharingAclsOf(String user) {
    Principal principal = Principal.ofUser(user);
    return listenerThatMayHave(user)
        .filter(
            _ ->
                image.get().acls().byId().values().stream()
                    .anyMatch(it -> it.allows() && it.principal().equals(principal)));
  }

  private Optional<String> listenerThatMayHave(String user) {
    return OidcSettings.of(config)
        .flatMap(it -> new UnlistedUsers(effectiveConfig(), it).listenerThatMayHave(user));
  }

  @Override
  public boolean mayBeRestrictedByGroups(String user) {
    return UserGroups.UNKNOWN.restrict(Principal.ofUser(user), image.get().acls());
  }

  @Override
  public Object stampOf(String user) {
    return List.of(
        image.get().users().credentials(user),
        listeners.stream().map(CurrentMechanisms::get).toList());
  }

  @Override
  public Set<String> superUsers() {
    return authorizer.map(Authorizer::superUsers).orElse(Set.of());
  }
}
