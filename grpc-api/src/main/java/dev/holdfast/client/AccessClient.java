package dev.holdfast.client;

import com.google.protobuf.ByteString;
import dev.holdfast.contract.BearerToken;
import dev.holdfast.v1.AccessServiceGrpc;
import dev.holdfast.v1.AddTokenRequest;
import dev.holdfast.v1.AddTokenResponse;
import dev.holdfast.v1.DisableAccessRequest;
import dev.holdfast.v1.DisableAccessResponse;
import dev.holdfast.v1.EnableAccessRequest;
import dev.holdfast.v1.EnableAccessResponse;
import dev.holdfast.v1.GrantRoleRequest;
import dev.holdfast.v1.GrantRoleResponse;
import dev.holdfast.v1.GrantedRole;
import dev.holdfast.v1.KnownToken;
import dev.holdfast.v1.ListRolesRequest;
import dev.holdfast.v1.ListRolesResponse;
import dev.holdfast.v1.ListTokensRequest;
import dev.holdfast.v1.ListTokensResponse;
import dev.holdfast.v1.PageRequest;
import dev.holdfast.v1.RevokeRoleRequest;
import dev.holdfast.v1.RevokeRoleResponse;
import dev.holdfast.v1.RevokeTokenRequest;
import dev.holdfast.v1.RevokeTokenResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Calls of the access service.
public final class AccessClient {

  private final Calls calls;

  AccessClient(Calls calls) {
    this.calls = calls;
  }

  public EnableAccessResponse enable(EnableAccessRequest request) {
    return calls.change(AccessServiceGrpc.getEnableAccessMethod(), request);
  }

  public DisableAccessResponse disable(DisableAccessRequest request) {
    return calls.change(AccessServiceGrpc.getDisableAccessMethod(), request);
  }

  public GrantRoleResponse grant(GrantRoleRequest request) {
    return calls.change(AccessServiceGrpc.getGrantRoleMethod(), request);
  }

  public RevokeRoleResponse revoke(RevokeRoleRequest request) {
    return calls.change(AccessServiceGrpc.getRevokeRoleMethod(), request);
  }

  /// The granted roles.
  ///
  /// @param enabled whether access control is enabled
  public record Roles(boolean enabled, List<GrantedRole> granted) {}

  /// All roles, by principal, fetched page by page.
  public Roles roles() {
    List<GrantedRole> granted = new ArrayList<>();
    String token = "";
    while (true) {
      ListRolesResponse page =
          calls.read(
              AccessServiceGrpc.getListRolesMethod(),
              ListRolesRequest.newBuilder()
                  .setPage(PageRequest.newBuilder().setPageToken(token))
                  .build());
      granted.addAll(page.getRolesList());
      token = page.getNextPageToken();
      if (token.isEmpty()) {
        return new Roles(page.getEnabled(), List.copyOf(granted));
      }
    }
  }

  /// Registers `token` with the cluster. Only the hash of its secret is sent.
  ///
  /// @param request the other fields; this method sets the token's id and digest
  public AddTokenResponse addToken(BearerToken token, AddTokenRequest request) {
    return calls.change(
        AccessServiceGrpc.getAddTokenMethod(),
        request.toBuilder()
            .setTokenId(token.id())
            .setSecretSha256(ByteString.copyFrom(token.secretDigest()))
            .build());
  }

  /// Registers a TSIG key with the cluster.
  ///
  /// @param request the other fields, with the key's name and algorithm
  public AddTokenResponse addKey(byte[] secret, AddTokenRequest request) {
    // Earlier releases accept such a key, but only in the older field.
    boolean isPlain =
        secret.length == BearerToken.SECRET_OCTETS
            && request.getOnlyTypesCount() == 0
            && request.getOnlyFirstLabel().isEmpty();
    ByteString bytes = ByteString.copyFrom(secret);
    AddTokenRequest.Builder whole = request.toBuilder();
    return calls.change(
        AccessServiceGrpc.getAddTokenMethod(),
        (isPlain ? whole.setSecretSha256(bytes) : whole.setTsigSecret(bytes)).build());
  }

  public RevokeTokenResponse revokeToken(RevokeTokenRequest request) {
    return calls.change(AccessServiceGrpc.getRevokeTokenMethod(), request);
  }

  /// All tokens, by id, fetched page by page.
  public Stream<KnownToken> tokens() {
    return Paging.stream(
        token ->
            calls.read(
                AccessServiceGrpc.getListTokensMethod(),
                ListTokensRequest.newBuilder()
                    .setPage(PageRequest.newBuilder().setPageToken(token))
                    .build()),
        ListTokensResponse::getTokensList,
        ListTokensResponse::getNextPageToken);
  }
}
