package dev.holdfast.server.translation.control;

import dev.holdfast.access.Grant;
import dev.holdfast.access.KeyLimit;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.access.TsigSecret;
import dev.holdfast.contract.Limits;
import dev.holdfast.contract.Plural;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.mapping.Times;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.Digest;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.AccessRole;
import dev.holdfast.v1.AccessScope;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.RevokeRoleRequest;
import dev.holdfast.v1.RevokeTokenRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Requests of the access service as commands.
public final class AccessRequests {

  private static final String PRINCIPAL = "[\\x20-\\x7e]{1,%d}".formatted(Limits.CALLER_CHARACTERS);

  private AccessRequests() {}

  public static Command.GrantRole grant(GrantRoleRequest request) {
    return new Command.GrantRole(
        grant(request.getPrincipal(), request.getRole(), request.getScope()));
  }

  public static Command.RevokeRole revoke(RevokeRoleRequest request) {
    return new Command.RevokeRole(
        grant(request.getPrincipal(), request.getRole(), request.getScope()));
  }

  private static Grant grant(String principal, AccessRole role, AccessScope scope) {
    if (role == AccessRole.ACCESS_ROLE_BACKUP && !scope.hasStore()) {
      throw Field.of("scope")
          .invalid(
              "must be the whole store for the role backup, because a backup contains all zones");
    }
    return new Grant(principal(principal), role(role), scope(Field.of("scope"), scope));
  }

  private static Principal principal(String name) {
    if (!name.matches(PRINCIPAL) || !Principal.isName(name)) {
      throw Field.of("principal")
          .invalid(
              "is not 1 to %d printable ASCII characters without space around them"
                  .formatted(Limits.CALLER_CHARACTERS));
    }
    return new Principal(name);
  }

  private static Role role(AccessRole role) {
    return switch (role) {
      case ACCESS_ROLE_READER -> Role.READER;
      case ACCESS_ROLE_PLANNER -> Role.PLANNER;
      case ACCESS_ROLE_ENACTOR -> Role.ENACTOR;
      case ACCESS_ROLE_OPERATOR -> Role.OPERATOR;
      case ACCESS_ROLE_WRITER -> Role.WRITER;
      case ACCESS_ROLE_BACKUP -> Role.BACKUP;
      case ACCESS_ROLE_ADMIN -> Role.ADMIN;
      case ACCESS_ROLE_UNSPECIFIED, UNRECOGNIZED ->
          throw Field.of("role").invalid("is missing, or is not a value that this node knows");
    };
  }

  static Scope scope(Field field, AccessScope scope) {
    return switch (scope.getScopeCase()) {
      case STORE -> {
        if (!scope.getStore()) {
          throw field.child("store").invalid("is false; leave it out, or set it to true");
        }
        yield Scope.STORE;
      }
      case ZONE -> new Scope.OneZone(Names.read(field.child("zone"), scope.getZone()));
      case SUFFIX -> new Scope.Suffix(Names.read(field.child("suffix"), scope.getSuffix()));
      case SCOPE_NOT_SET -> throw field.invalid("is missing; set store, zone or suffix");
    };
  }

  public static Command.AddToken addToken(AddTokenRequest request) {
    Optional<TsigAlgorithm> tsig = tsig(request.getTsigAlgorithm());
    Optional<TsigSecret> secret = secret(request, tsig.isPresent());
    if (secret.isEmpty() && request.getSecretSha256().size() != Digest.OCTETS) {
      throw Field.of("secret_sha256")
          .invalid(
              Plural.format(
                  "has %d {byte|bytes}; a SHA-256 has %d",
                  request.getSecretSha256().size(), Digest.OCTETS));
    }
    return new Command.AddToken(
        tsig.isPresent() ? keyId(request.getTokenId()) : tokenId(request.getTokenId(), false),
        principal(request.getPrincipal()),
        secret
            .map(it -> Digest.ofContent(it.toBytes()))
            .orElseGet(() -> Digest.of(request.getSecretSha256().toByteArray())),
        tsig,
        request.hasExpiresIn()
            ? Optional.of(
                Times.duration(
                    Field.of("expires_in"),
                    request.getExpiresIn(),
                    Duration.ofSeconds(1),
                    dev.holdfast.protocol.state.Limits.MAX_DURATION))
            : Optional.empty(),
        Optional.empty(),
        secret,
        limit(request));
  }

  private static Optional<TsigSecret> secret(AddTokenRequest request, boolean isKey) {
    if (request.getTsigSecret().isEmpty()) {
      return Optional.empty();
    }
    Field field = Field.of("tsig_secret");
    if (!isKey || !request.getSecretSha256().isEmpty()) {
      throw field.invalid("needs tsig_algorithm, and cannot be combined with secret_sha256");
    }
    field.count(request.getTsigSecret().size(), 1, TsigSecret.MAX_BYTES, "bytes");
    return Optional.of(TsigSecret.of(request.getTsigSecret().toByteArray()));
  }

  private static Optional<KeyLimit> limit(AddTokenRequest request) {
    if (request.getOnlyTypesCount() == 0 && request.getOnlyFirstLabel().isEmpty()) {
      return Optional.empty();
    }
    if (request.getTsigSecret().isEmpty()) {
      throw Field.of("tsig_secret")
          .invalid("is missing; only a TSIG key with this field can have a limit");
    }
    Field list = Field.of("only_types");
    list.count(request.getOnlyTypesCount(), 0, KeyLimit.MAX_TYPES, "types");
    List<RecordType> types = new ArrayList<>();
    for (int i = 0; i < request.getOnlyTypesCount(); i++) {
      types.add(RecordSetMessages.type(list.at(i), request.getOnlyTypes(i)));
      if (types.getLast().isMeta()) {
        throw list.at(i)
            .invalid("is a type for queries; list types of records, or none to allow all");
      }
    }
    try {
      return Optional.of(new KeyLimit(types, request.getOnlyFirstLabel()));
    } catch (IllegalArgumentException noLabel) {
      throw Field.of("only_first_label").invalid(noLabel.getMessage());
    }
  }

  private static Optional<TsigAlgorithm> tsig(dev.holdfast.v1.TsigAlgorithm algorithm) {
    return switch (algorithm) {
      case TSIG_ALGORITHM_UNSPECIFIED -> Optional.empty();
      case TSIG_ALGORITHM_HMAC_SHA256 -> Optional.of(TsigAlgorithm.HMAC_SHA256);
      case TSIG_ALGORITHM_HMAC_SHA384 -> Optional.of(TsigAlgorithm.HMAC_SHA384);
      case TSIG_ALGORITHM_HMAC_SHA512 -> Optional.of(TsigAlgorithm.HMAC_SHA512);
      case TSIG_ALGORITHM_HMAC_SHA224 -> Optional.of(TsigAlgorithm.HMAC_SHA224);
      case TSIG_ALGORITHM_HMAC_SHA1 -> Optional.of(TsigAlgorithm.HMAC_SHA1);
      case TSIG_ALGORITHM_HMAC_MD5 -> Optional.of(TsigAlgorithm.HMAC_MD5);
      case UNRECOGNIZED ->
          throw Field.of("tsig_algorithm").invalid("is not a value that this node knows");
    };
  }

  public static Command.RevokeToken revokeToken(RevokeTokenRequest request) {
    return new Command.RevokeToken(tokenId(request.getTokenId(), true));
  }

  private static String tokenId(String id, boolean mayBeKey) {
    try {
      Token.checkId(id, mayBeKey);
    } catch (IllegalArgumentException none) {
      throw Field.of("token_id").invalid(none.getMessage());
    }
    return id;
  }

  private static String keyId(String name) {
    try {
      return Token.idOfKey(name);
    } catch (IllegalArgumentException none) {
      throw Field.of("token_id").invalid(none.getMessage());
    }
  }
}
