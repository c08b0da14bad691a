package dev.holdfast.server.control;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.access.Token;
import dev.holdfast.access.TsigAlgorithm;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.change.Changes;
import dev.holdfast.server.read.Pagination;
import dev.holdfast.server.read.ReadState;
import dev.holdfast.server.read.Reads;
import dev.holdfast.server.read.ResponseHeaders;
import dev.holdfast.server.signing.KeyEncryption;
import dev.holdfast.server.translation.control.AccessMessages;
import dev.holdfast.server.translation.control.AccessRequests;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.AddTokenResponse;
import dev.holdfast.v1.DisableAccessRequest;
import dev.holdfast.v1.DisableAccessResponse;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.EnableAccessResponse;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GrantRoleResponse;
import dev.holdfast.v1.ListRolesRequest;
import dev.holdfast.v1.ListRolesResponse;
import dev.holdfast.v1.ListTokensRequest;
import dev.holdfast.v1.ListTokensResponse;
import dev.holdfast.v1.RevokeRoleRequest;
import dev.holdfast.v1.RevokeRoleResponse;
import dev.holdfast.v1.RevokeTokenRequest;
import dev.holdfast.v1.RevokeTokenResponse;
import io.grpc.MethodDescriptor;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Grants, revokes and lists roles and tokens, and switches access control on and off.
public final class AccessService extends AccessServiceGrpc.AccessServiceImplBase {

  /// The methods that the leader carries out.
  public static final List<MethodDescriptor<?, ?>> CHANGING =
      List.of(
          AccessServiceGrpc.getEnableAccessMethod(),
          AccessServiceGrpc.getDisableAccessMethod(),
          AccessServiceGrpc.getGrantRoleMethod(),
          AccessServiceGrpc.getRevokeRoleMethod(),
          AccessServiceGrpc.getAddTokenMethod(),
          AccessServiceGrpc.getRevokeTokenMethod());

  /// A shorter secret of a TSIG key gets a warning.
  private static final int STRONG_BYTES = 16;

  private final Changes changes;
  private final Reads reads;
  private final ResponseHeaders headers;
  private final KeyEncryption encryption;

  public AccessService(
      Changes changes, Reads reads, ResponseHeaders headers, KeyEncryption encryption) {
    this.encryption = encryption;
    this.changes = changes;
    this.reads = reads;
    this.headers = headers;
  }

  @Override
  public void enableAccess(
      EnableAccessRequest request, StreamObserver<EnableAccessResponse> observer) {
    changes.acknowledge(
        request, new Command.EnableAccess(), observer, EnableAccessResponse.getDefaultInstance());
  }

  @Override
  public void disableAccess(
      DisableAccessRequest request, StreamObserver<DisableAccessResponse> observer) {
    changes.acknowledge(
        request, new Command.DisableAccess(), observer, DisableAccessResponse.getDefaultInstance());
  }

  @Override
  public void grantRole(GrantRoleRequest request, StreamObserver<GrantRoleResponse> observer) {
    changes.acknowledge(
        request, AccessRequests.grant(request), observer, GrantRoleResponse.getDefaultInstance());
  }

  @Override
  public void revokeRole(RevokeRoleRequest request, StreamObserver<RevokeRoleResponse> observer) {
    changes.acknowledge(
        request, AccessRequests.revoke(request), observer, RevokeRoleResponse.getDefaultInstance());
  }

  @Override
  public void listRoles(ListRolesRequest request, StreamObserver<ListRolesResponse> observer) {
    Pagination page = Pagination.of(request);
    Optional<Grant> after = page.afterAs(GrantKey::parse);
    ReadState moment = reads.at(request.getRead());
    var access = moment.state().access();
    var rest = after.isPresent() ? access.grants().tailMap(after.get(), false) : access.grants();
    var filled =
        page.fill(
            rest.entrySet().iterator(),
            granted -> GrantKey.of(granted.getKey()),
            granted -> Optional.of(AccessMessages.granted(granted.getKey(), granted.getValue())));
    observer.onNext(
        ListRolesResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllRoles(filled.messages())
            .setNextPageToken(filled.nextToken())
            .setEnabled(access.enabled())
            .build());
    observer.onCompleted();
  }

  @Override
  public void addToken(AddTokenRequest request, StreamObserver<AddTokenResponse> observer) {
    Command.AddToken plain = AccessRequests.addToken(request);
    Command.AddToken add = encryption.encrypted(plain, changes.state().rules().format());
    var added =
        changes.make(request, add, Outcome.TokenAdded.class).withWarnings(weaknesses(plain));
    if (add.tsig().isPresent() && add.key().isEmpty()) {
      added =
          added.withWarnings(
              List.of(
                  "Warning: the key is stored without encryption, so data directories and backups reveal it. Give all nodes the same secret_file, and then replace the key."));
    }
    AddTokenResponse.Builder response = AddTokenResponse.newBuilder().setHeader(added.header());
    added.outcome().expiresAt().ifPresent(end -> response.setExpiresAt(TimeMessages.message(end)));
    observer.onNext(response.build());
    observer.onCompleted();
  }

  private static List<String> weaknesses(Command.AddToken add) {
    List<String> found = new ArrayList<>();
    add.tsig()
        .filter(TsigAlgorithm::isWeak)
        .ifPresent(it -> found.add(it + " is a weak algorithm"));
    if (add.keyBytes().length < STRONG_BYTES) {
      found.add("a secret of fewer than %d bytes is weak".formatted(STRONG_BYTES));
    }
    return found.stream()
        .map("Warning: %s. Give the key's clients a new key when you can."::formatted)
        .toList();
  }

  @Override
  public void revokeToken(
      RevokeTokenRequest request, StreamObserver<RevokeTokenResponse> observer) {
    changes.acknowledge(
        request,
        AccessRequests.revokeToken(request),
        observer,
        RevokeTokenResponse.getDefaultInstance());
  }

  @Override
  public void listTokens(ListTokensRequest request, StreamObserver<ListTokensResponse> observer) {
    Pagination page = Pagination.of(request);
    ReadState moment = reads.at(request.getRead());
    var tokens = moment.state().access().tokens();
    var rest = page.after().isPresent() ? tokens.tailMap(page.after().get(), false) : tokens;
    var filled =
        page.fill(
            rest.values().iterator(), Token::id, token -> Optional.of(AccessMessages.token(token)));
    observer.onNext(
        ListTokensResponse.newBuilder()
            .setHeader(headers.of(moment))
            .addAllTokens(filled.messages())
            .setNextPageToken(filled.nextToken())
            .build());
    observer.onCompleted();
  }

  /// Converts a grant to and from its text in a page token, such as `PLANNER zone eu.example.
  /// planner-1`.
  private static final class GrantKey {

    private static final int PARTS = 4;

    private GrantKey() {}

    static String of(Grant grant) {
      String scope =
          switch (grant.scope()) {
            case Scope.WholeStore() -> "store .";
            case Scope.OneZone(DomainName apex) -> "zone " + apex;
            case Scope.Suffix(DomainName name) -> "suffix " + name;
          };
      return "%s %s %s".formatted(grant.role().name(), scope, grant.principal());
    }

    /// @throws IllegalArgumentException if `text` names no grant
    static Grant parse(String text) {
      String[] parts = text.split(" ", PARTS);
      if (parts.length < PARTS) {
        throw new IllegalArgumentException("not a grant: " + text);
      }
      return new Grant(
          new Principal(parts[3]),
          Role.valueOf(parts[0]),
          switch (parts[1]) {
            case "store" -> Scope.STORE;
            case "zone" -> new Scope.OneZone(DomainName.of(parts[2]));
            case "suffix" -> new Scope.Suffix(DomainName.of(parts[2]));
            default -> throw new IllegalArgumentException("not a scope: " + parts[1]);
          });
    }
  }
}
