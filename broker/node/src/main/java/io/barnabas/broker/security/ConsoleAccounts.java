package io.barnabas.broker.security;

import io.barnabas.console.login.Accounts;
import io.barnabas.console.web.Permit;
import io.barnabas.environment.Internal;
import io.barnabas.metadata.acl.Authorizer;
import io.barnabas.metadata.acl.Requester;
import io.barnabas.metadata.config.BrokerConfig;
import io.barnabas.metadata.controller.EffectiveConfig;
import io.barnabas.metadata.image.ClusterImage;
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
        .orElse(Permit.EVERYTHING);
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
