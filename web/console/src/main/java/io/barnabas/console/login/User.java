package io.barnabas.console.login;

import io.barnabas.console.web.Visitor;
import io.barnabas.observability.status.Accounts;
import io.barnabas.observability.status.Permit;
import java.util.Optional;

/**
 * Names somebody who has logged in.
 *
 * @param accounts that knew the password
 * @param stamp of the password at that time
 */
record User(String name, Accounts accounts, Object stamp) {
  User(String name, Accounts accounts) {
    this(name, accounts, accounts.stampOf(name));
  }

  Optional<User> logIn(String password, Visitor visitor) {
    return accounts
        .logIn(name, password, visitor.address())
        .map(known -> new User(name, known, stamp));
  }

  boolean hasSamePassword() {
    return stamp.equals(accounts.stampOf(name));
  }

  Permit permitAt(Visitor visitor) {
    return accounts.permitOf(name, visitor.address());
  }
}
