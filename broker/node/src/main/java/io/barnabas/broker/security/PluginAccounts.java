package io.barnabas.broker.security;

import io.barnabas.config.acl.Requester;
import io.barnabas.config.acl.UserGroups;
import io.barnabas.observability.http.PluginLogins.Login;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.Permit;
import io.barnabas.plugin.ListenerPlugins;
import io.barnabas.plugin.Origin;
import io.barnabas.plugin.Plugins;
import io.barnabas.protocol.Principal;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The console's users on a node with plugins.
 *
 * @param login the authenticated user that this instance represents; empty before login
 */
record PluginAccounts(
    ConsoleAccounts builtIn, List<LoginTerms> listeners, Plugins plugins, Optional<Login> login)
    implements Accounts {
  @Override
  public boolean isEmpty() {
    return builtIn.isEmpty();
  }

  @Override
  public boolean hasAuthentication() {
    return builtIn.hasAuthentication();
  }

  @Override
  public boolean hasPlugins() {
    return listeners.stream().anyMatch(it -> at(it).authenticates());
  }

  private ListenerPlugins at(LoginTerms terms) {
    return plugins.at(terms.listener()).orElseThrow();
  }

  @Override
  public boolean accepts(String user, String password) {
    return logIn(user, password, "0.0.0.0").isPresent();
  }

  @Override
  public Optional<Accounts> logIn(String user, String password, String address) {
    Origin origin = new Origin(InetAddress.ofLiteral(address), Optional.empty());
    return listeners.stream()
        .flatMap(
            it ->
                new HttpLogins(at(it), Optional.of(it), origin).byPassword(user, password).stream())
        .findFirst()
        .map(it -> new PluginAccounts(builtIn, listeners, plugins, Optional.of(it)));
  }

  @Override
  public Permit permitOf(String user, String address) {
    Requester who =
        Requester.of(
            login.map(Login::principal).orElse(Principal.ofUser(user)),
            InetAddress.ofLiteral(address));
    return plugins
        .authorizer()
        .<Permit>map(
            it ->
                (operation, type, name) -> it.allowsOverHttp(who, "console", operation, type, name))
        .map(builtIn::withTargets)
        .orElseGet(() -> builtIn.permitOf(who));
  }

  @Override
  public Permit permitOfSignOn(String user, UserGroups groups, String address) {
    return plugins.authorizer().isPresent()
        ? permitOf(user, address)
        : builtIn.permitOfSignOn(user, groups, address);
  }

  /** An authorizer plugin gets only the name, so it can't be told to skip that name's ACLs. */
  @Override
  public boolean isLocalName(String user) {
    return builtIn.isLocalName(user)
        || (plugins.authorizer().isPresent() && listenerSharingAclsOf(user).isPresent());
  }

  @Override
  public Optional<String> listenerSharingAclsOf(String user) {
    return builtIn.listenerSharingAclsOf(user);
  }

  @Override
  public boolean mayBeRestrictedByGroups(String user) {
    return plugins.authorizer().isEmpty() && builtIn.mayBeRestrictedByGroups(user);
  }

  @Override
  public Object stampOf(String user) {
    boolean hasEnded =
        hasPlugins()
            && login.filter(it -> it.expiresAtMs() <= System.currentTimeMillis()).isPresent();
    return List.of(builtIn.stampOf(user), hasEnded);
  }

  @Override
  public boolean hasPasswordUser(String user) {
    return builtIn.hasPasswordUser(user);
  }

  /** A plugin may have its own store of passwords, or give the login another name. */
  @Override
  public Optional<String> whyPasswordIsFixed(String user) {
    return login.isPresent() && !builtIn.hasPasswordUser(user)
        ? Accounts.super.whyPasswordIsFixed(user)
        : builtIn.whyPasswordIsFixed(user);
  }

  @Override
  public Set<String> superUsers() {
    return builtIn.superUsers();
  }

  @Override
  public boolean mayManage(String user) {
    return builtIn.mayManage(user);
  }
}
