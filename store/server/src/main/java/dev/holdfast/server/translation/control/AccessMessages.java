package dev.holdfast.server.translation.control;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.access.Token;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.GrantedRole;
import dev.holdfast.v1.KnownToken;
import dev.holdfast.v1.TsigAlgorithm;

/// Roles and tokens as messages.
public final class AccessMessages {

  private AccessMessages() {}

  public static GrantedRole granted(Grant grant, Change by) {
    return GrantedRole.newBuilder()
        .setPrincipal(grant.principal().name())
        .setRole(role(grant.role()))
        .setScope(scope(grant.scope()))
        .setGrantedBy(by.author())
        .setReason(by.reason())
        .setGrantedAt(TimeMessages.message(by.at()))
        .build();
  }

  private static AccessRole role(Role role) {
    return switch (role) {
      case READER -> AccessRole.ACCESS_ROLE_READER;
      case PLANNER -> AccessRole.ACCESS_ROLE_PLANNER;
      case ENACTOR -> AccessRole.ACCESS_ROLE_ENACTOR;
      case OPERATOR -> AccessRole.ACCESS_ROLE_OPERATOR;
      case WRITER -> AccessRole.ACCESS_ROLE_WRITER;
      case BACKUP -> AccessRole.ACCESS_ROLE_BACKUP;
      case ADMIN -> AccessRole.ACCESS_ROLE_ADMIN;
    };
  }

  static AccessScope scope(Scope scope) {
    AccessScope.Builder message = AccessScope.newBuilder();
    return switch (scope) {
      case Scope.WholeStore() -> message.setStore(true).build();
      case Scope.OneZone(var apex) -> message.setZone(apex.toString()).build();
      case Scope.Suffix(var name) -> message.setSuffix(name.toString()).build();
    };
  }

  private static TsigAlgorithm tsig(dev.holdfast.access.TsigAlgorithm algorithm) {
    return switch (algorithm) {
      case HMAC_SHA256 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA256;
      case HMAC_SHA384 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA384;
      case HMAC_SHA512 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA512;
      case HMAC_SHA224 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA224;
      case HMAC_SHA1 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_SHA1;
      case HMAC_MD5 -> TsigAlgorithm.TSIG_ALGORITHM_HMAC_MD5;
    };
  }

  /// Without anything that is made of its secret.
  public static KnownToken token(Token token) {
    KnownToken.Builder message =
        KnownToken.newBuilder()
            .setId(token.id())
            .setPrincipal(token.principal().name())
            .setAddedBy(token.by().author())
            .setReason(token.by().reason())
            .setAddedAt(TimeMessages.message(token.by().at()));
    token.tsig().ifPresent(algorithm -> message.setTsigAlgorithm(tsig(algorithm)));
    token
        .limit()
        .ifPresent(limit ->
            message
                .setOnlyFirstLabel(limit.firstLabel())
                .addAllOnlyTypes(limit.types().stream().map(TypeText::print).toList()));
    token.expiresAt().ifPresent(end -> message.setExpiresAt(TimeMessages.message(end)));
    return message.build();
  }
}
