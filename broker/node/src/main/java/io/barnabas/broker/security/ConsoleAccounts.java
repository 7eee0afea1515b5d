package io.barnabas.broker.security;

import io.barnabas.broker.access.ScheduledWrites;
import io.barnabas.console.login.Accounts;
import io.barnabas.console.web.Permit;
import io.barnabas.environment.Internal;
import io.barnabas.metadata.acl.Authorizer;
import io.barnabas.metadata.acl.Requester;
import io.barnabas.metadata.acl.ResourceType;
import io.barnabas.metadata.acl.UserGroups;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.config.Listener;
import io.barnabas.metadata.config.PluginSettings;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.ClusterImage;
import io.barnabas.metadata.oidc.OidcSettings;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lets users of the broker into its console. There they may do what their ACLs allow. */
public final class ConsoleAccounts implements Accounts {
  private final List<CurrentMechanisms> listeners;
  private final Optional<Authorizer> authorizer;
  private final Supplier<ClusterImage> image;

  /** Turning a mechanism off must not open the console. */
  private final boolean hadPasswords;

  private final BrokerConfig config;
  private @Nullable Object followed;
  private boolean authenticates;

  /**
   * Those who can log in at any of the listeners.
   *
   * @deprecated use {@link #ConsoleAccounts(BrokerConfig, Supplier, BootstrapUsers)}
   */
  @Deprecated
  @SuppressWarnings("InlineMeSuggester")
  public ConsoleAccounts(BrokerConfig config, Supplier<ClusterImage> image) {
    this(config, image, BootstrapUsers.NONE);
  }

  /** The same without bootstrap users that were deleted. */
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
    authenticates = config.authenticatesClients();
  }

  /** The accounts of a node, which go through its plugins if it has any. */
  @Internal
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
  @SuppressWarnings("ReferenceEquality")
  public synchronized boolean hasAuthentication() {
    ClusterImage now = image.get();
    if (!authenticates && now.configs() != followed) {
      followed = now.configs();
      authenticates = EffectiveConfig.of(config, now).authenticatesClients();
    }
    return authenticates;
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
    return authorizer
        .<Permit>map(
            it ->
                (operation, type, name) ->
                    it.allows(image.get().acls(), who, operation, type, name))
        .map(this::withTargets)
        .orElse(Permit.EVERYTHING);
  }

  Permit withTargets(Permit permit) {
    return ScheduledWrites.checkedBy(permit, image);
  }

  /**
   * Without an ACL on the cluster, allow.everyone.if.no.acl.found would admit all of a public
   * provider's users.
   */
  @Override
  @Internal
  public Permit permitOfSignOn(String user, UserGroups groups, String address) {
    Requester who = Requester.of(Principal.ofUser(user), InetAddress.ofLiteral(address));
    Authorizer strict = new Authorizer(superUsers(), false);
    return withTargets(
        (operation, type, name) ->
            (type == ResourceType.CLUSTER ? strict : authorizer.orElse(strict))
                .allows(image.get().acls(), who, groups, operation, type, name));
  }

  @Override
  @Internal
  public boolean isLocalName(String user) {
    Principal principal = Principal.ofUser(user);
    return principal.equals(Principal.ANONYMOUS)
        || superUsers().contains(principal.toString())
        || !image.get().users().credentials(user).isEmpty()
        || listeners.stream().anyMatch(it -> it.get().configuredUsers().contains(user))
        || (hasUnlistedUsers()
            && image.get().acls().byId().values().stream()
                .anyMatch(it -> it.allows() && it.principal().equals(principal)));
  }

  /**
   * Certificates, tickets, plugins and other issuers have users that are known only by their ACLs.
   */
  private boolean hasUnlistedUsers() {
    return OidcSettings.of(config)
        .filter(
            oidc ->
                oidc.userPrefix().isEmpty()
                    && config.listeners().bound().stream()
                        .anyMatch(it -> hasUnlistedUsers(it, oidc)))
        .isPresent();
  }

  private boolean hasUnlistedUsers(Listener listener, OidcSettings oidc) {
    String name = listener.name();
    PluginSettings plugins = new PluginSettings(config);
    if (plugins.principalBuilder(name).isPresent()) {
      return true;
    }
    if (!listener.protocol().hasLogin()) {
      return listener.protocol().isEncrypted()
          && !"none".equalsIgnoreCase(config.textOf(name, "ssl.client.auth"));
    }
    return Mechanisms.enabled(config, name).stream()
        .anyMatch(
            it ->
                it.equals(Mechanisms.BEARER)
                    ? !oidc.namesUsersAs(config, name)
                    : (it.equals("GSSAPI") || plugins.serverHandler(name, it).isPresent()));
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
