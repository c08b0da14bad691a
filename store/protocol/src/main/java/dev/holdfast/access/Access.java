package dev.holdfast.access;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.record.Digest;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/// Grants, bearer tokens and TSIG keys. While access is disabled, everybody may do everything;
/// while it is enabled, nothing is allowed without a grant.
///
/// @param grants with who gave each, when, and why
/// @param tokens by id
public record Access(
    boolean enabled, TreePMap<Grant, Change> grants, TreePMap<String, Token> tokens) {

  public static final Access NONE = new Access(false, TreePMap.empty(), TreePMap.empty());

  /// What `principal` was granted.
  public Stream<Grant> of(Principal principal) {
    return grants.tailMap(Grant.firstOf(principal), true).keySet().stream()
        .takeWhile(grant -> grant.principal().equals(principal));
  }

  /// Whether `principal` has `role`, or one that includes it, over all of `area`. Does not ask
  /// whether access is enabled.
  public boolean grants(Principal principal, Role role, Area area, Zones zones) {
    return of(principal)
        .anyMatch(grant -> grant.role().includes(role) && area.isCoveredBy(grant.scope(), zones));
  }

  /// The first of `owners` at which `principal` has neither `role` nor one that includes it. Names
  /// side by side in one scope are skipped together, so that a large plan costs no more than a
  /// small one. Does not ask whether access is enabled.
  public Optional<DomainName> firstWithout(
      Principal principal, Role role, SortedTable<DomainName, ?> owners, Zones zones) {
    List<Scope> scopes =
        of(principal).filter(grant -> grant.role().includes(role)).map(Grant::scope).toList();
    Optional<DomainName> next = owners.keySet().stream().findFirst();
    while (next.isPresent()) {
      DomainName owner = next.get();
      Optional<Scope> scope = scopes.stream().filter(one -> one.covers(owner, zones)).findFirst();
      if (scope.isEmpty()) {
        return next;
      }
      next = nextOutside(scope.get(), owner, owners, zones);
    }
    return Optional.empty();
  }

  /// The first of `owners` after `owner` that may lie outside `scope`.
  private static Optional<DomainName> nextOutside(
      Scope scope, DomainName owner, SortedTable<DomainName, ?> owners, Zones zones) {
    if (owner.isOuterSide()) {
      return owners.tailMap(owner, false).keySet().stream().findFirst();
    }
    Optional<DomainName> end = scope.endAfter(owner, zones);
    if (scope instanceof Scope.OneZone(DomainName apex) && zones.zoneAbove(apex).isPresent()) {
      // Sides of the outer zone lie between the names of this one.
      Optional<DomainName> side =
          owners.tailMap(owner, false).keySet().stream()
              .takeWhile(name -> end.isEmpty() || name.compareTo(end.get()) < 0)
              .filter(DomainName::isOuterSide)
              .findFirst();
      if (side.isPresent()) {
        return side;
      }
    }
    return end.flatMap(from -> owners.tailMap(from, true).keySet().stream().findFirst());
  }

  /// Whether any principal is admin of the whole store.
  public boolean hasAdmin() {
    return grants.keySet().stream().anyMatch(Grant::isAdminOfAll);
  }

  public Optional<Token> token(String id) {
    return Optional.ofNullable(tokens.get(id));
  }

  /// The principal of a valid token.
  ///
  /// @param id of the token shown
  /// @param hash of the secret shown
  public Optional<Principal> bearer(String id, Digest hash, Instant now) {
    return token(id)
        .filter(token -> token.isOf(hash) && !token.isExpired(now))
        .map(Token::principal);
  }

  /// A valid TSIG key.
  public Optional<Token> tsigKey(String id, Instant now) {
    return token(id).filter(token -> token.tsig().isPresent() && !token.isExpired(now));
  }

  public Access enabled(boolean whether) {
    return new Access(whether, grants, tokens);
  }

  public Access with(Grant grant, Change by) {
    return new Access(enabled, grants.plus(grant, by), tokens);
  }

  public Access without(Grant grant) {
    return new Access(enabled, grants.minus(grant), tokens);
  }

  public Access with(Token token) {
    return new Access(enabled, grants, tokens.plus(token.id(), token));
  }

  public Access withoutToken(String id) {
    return new Access(enabled, grants, tokens.minus(id));
  }

  /// Drops expired tokens.
  public Access forgettingExpired(Instant now) {
    TreePMap<String, Token> left = tokens;
    for (Token token : tokens.values()) {
      left = token.isExpired(now) ? left.minus(token.id()) : left;
    }
    return left == tokens ? this : new Access(enabled, grants, left);
  }

  /// The scopes in which `caller` may act in `role`. Without access control, that is the whole
  /// store.
  public List<Scope> scopesOf(String caller, Role role) {
    if (!enabled) {
      return List.of(Scope.STORE);
    }
    return Principal.isName(caller)
        ? of(new Principal(caller))
            .filter(grant -> grant.role().includes(role))
            .map(Grant::scope)
            .toList()
        : List.of();
  }

  public boolean grantsEverywhere(String caller, Role role) {
    return scopesOf(caller, role).contains(Scope.STORE);
  }
}
