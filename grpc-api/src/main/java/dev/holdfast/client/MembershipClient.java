package dev.holdfast.client;

import dev.holdfast.v1.AddMemberRequest;
import dev.holdfast.v1.GetMembershipRequest;
import dev.holdfast.v1.Membership;
import dev.holdfast.v1.MembershipServiceGrpc;
import dev.holdfast.v1.PromoteMemberRequest;
import dev.holdfast.v1.RemoveMemberRequest;
import dev.holdfast.v1.TransferLeadershipRequest;

/// Calls of the membership service. Repeating a change that was already made has no effect, so the
/// client retries these calls like any other.
public final class MembershipClient {

  private final Calls calls;

  MembershipClient(Calls calls) {
    this.calls = calls;
  }

  /// The members as the leader knows them.
  public Membership members() {
    return calls
        .read(
            MembershipServiceGrpc.getGetMembershipMethod(),
            GetMembershipRequest.getDefaultInstance())
        .getMembership();
  }

  public Membership add(AddMemberRequest request) {
    return calls.change(MembershipServiceGrpc.getAddMemberMethod(), request).getMembership();
  }

  public Membership promote(PromoteMemberRequest request) {
    return calls.change(MembershipServiceGrpc.getPromoteMemberMethod(), request).getMembership();
  }

  public Membership remove(RemoveMemberRequest request) {
    return calls.change(MembershipServiceGrpc.getRemoveMemberMethod(), request).getMembership();
  }

  /// Transfers the leadership, and returns the id of the new leader.
  public String transfer(TransferLeadershipRequest request) {
    return calls.change(MembershipServiceGrpc.getTransferLeadershipMethod(), request).getLeaderId();
  }
}
