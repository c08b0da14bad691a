package dev.holdfast.protocol.controls;

import dev.holdfast.access.Access;
import dev.holdfast.access.Area;
import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Token;
import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.protocol.state.Limit;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import java.time.Instant;
import java.util.Optional;

/// EnableAccess, DisableAccess, GrantRole, RevokeRole, AddToken, RevokeToken, EncryptToken.
///
/// Repeating a setting changes nothing.
public final class AccessTransitions {

  private AccessTransitions() {}

  /// The caller must be admin, so that enabling access cannot lock everybody out.
  public static Transition enableAccess(State state, Command.EnableAccess command, Change change) {
    Access access = state.access();
    boolean admin =
        Principal.isName(change.author())
            && access.grants(
                new Principal(change.author()), Role.ADMIN, Area.store(), state.zones());
    if (!admin) {
      return Transition.refused(state, new Refusal.EnablerNotAdmin(change.author()));
    }
    return Transition.of(
        access.enabled() ? state : state.with(access.enabled(true)), new Outcome.AccessEnabled());
  }

  public static Transition disableAccess(State state, Command.DisableAccess command) {
    Access access = state.access();
    return Transition.of(
        access.enabled() ? state.with(access.enabled(false)) : state, new Outcome.AccessDisabled());
  }

  public static Transition grantRole(State state, Command.GrantRole command, Change change) {
    Access access = state.access();
    Grant grant = command.grant();
    if (access.grants().containsKey(grant)) {
      return Transition.of(state, new Outcome.RoleGranted(grant));
    }
    if (access.grants().size() >= Limit.GRANTS.sharedBy(change.author(), state)) {
      return Transition.refused(
          state, new Refusal.TooManyGrants(state.most(Limit.GRANTS), access.grants().size()));
    }
    return Transition.of(state.with(access.with(grant, change)), new Outcome.RoleGranted(grant));
  }

  public static Transition revokeRole(State state, Command.RevokeRole command) {
    Access access = state.access();
    Grant grant = command.grant();
    if (!access.grants().containsKey(grant)) {
      return Transition.refused(
          state, new Refusal.RoleNotGranted(grant, access.of(grant.principal()).toList()));
    }
    Access after = access.without(grant);
    if (access.enabled() && !after.hasAdmin()) {
      return Transition.refused(state, new Refusal.LastAdmin(grant.principal()));
    }
    return Transition.of(state.with(after), new Outcome.RoleRevoked(grant));
  }

  public static Transition addToken(State state, Command.AddToken command, Change change) {
    Access access = state.access().forgettingExpired(state.clock());
    if (access.token(command.token()).isPresent()) {
      return Transition.refused(
          state,
          new Refusal.TokenExists(
              command.token(), access.token(command.token()).get().by().author()));
    }
    if (access.tokens().size() >= state.most(Limit.TOKENS)) {
      return Transition.refused(
          state, new Refusal.TooManyTokens(state.most(Limit.TOKENS), access.tokens().size()));
    }
    Optional<Instant> expiresAt = command.validFor().map(state.clock()::plus);
    Token token =
        new Token(
            command.token(),
            command.principal(),
            command.hash(),
            command.tsig(),
            expiresAt,
            change,
            command.key(),
            command.secret(),
            command.limit());
    return Transition.of(
        state.with(access.with(token)), new Outcome.TokenAdded(command.token(), expiresAt));
  }

  public static Transition revokeToken(State state, Command.RevokeToken command) {
    Access access = state.access();
    if (access.token(command.token()).isEmpty()) {
      return Transition.refused(state, new Refusal.NoSuchToken(command.token()));
    }
    return Transition.of(
        state.with(access.withoutToken(command.token())),
        new Outcome.TokenRevoked(command.token()));
  }

  /// Changes nothing if the key has been revoked meanwhile.
  public static Transition encryptToken(State state, KeyChange.EncryptToken command) {
    return state
        .access()
        .token(command.token())
        .filter(token -> token.tsig().isPresent() && token.keyHash().equals(command.hash()))
        .map(token ->
            Transition.of(
                state.with(state.access().with(token.with(command.key()))),
                new Outcome.KeysChanged("encrypted with secret " + command.key().secret())))
        .orElseGet(() -> Transition.of(state, new Outcome.KeysChanged("")));
  }

  /// The entry in the audit log is the only effect.
  public static Transition noteMembers(State state, Command.NoteMembers note) {
    return Transition.of(state, new Outcome.MembersNoted(note.result()));
  }
}
