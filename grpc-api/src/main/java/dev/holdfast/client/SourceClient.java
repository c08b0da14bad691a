package dev.holdfast.client;

import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptVersionsResponse;
import dev.holdfast.v1.CheckCommitRequest;
import dev.holdfast.v1.CheckCommitResponse;
import dev.holdfast.v1.FindSourceRequest;
import dev.holdfast.v1.FindSourceResponse;
import dev.holdfast.v1.FollowHeadsRequest;
import dev.holdfast.v1.FollowHeadsResponse;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.ForgetSourceResponse;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.JoinSourceResponse;
import dev.holdfast.v1.JudgeVersionsRequest;
import dev.holdfast.v1.JudgeVersionsResponse;
import dev.holdfast.v1.ListHeadsRequest;
import dev.holdfast.v1.ListHeadsResponse;
import dev.holdfast.v1.ListSourceNamesRequest;
import dev.holdfast.v1.ListSourceNamesResponse;
import dev.holdfast.v1.OfferVersionsRequest;
import dev.holdfast.v1.OfferVersionsResponse;
import dev.holdfast.v1.SetSourceBranchRequest;
import dev.holdfast.v1.SetSourceBranchResponse;
import dev.holdfast.v1.SourceServiceGrpc;

/// Calls of the source service.
public final class SourceClient {

  private final Calls calls;

  SourceClient(Calls calls) {
    this.calls = calls;
  }

  public JoinSourceResponse join(JoinSourceRequest request) {
    return calls.change(SourceServiceGrpc.getJoinSourceMethod(), request);
  }

  public FindSourceResponse find(FindSourceRequest request) {
    return calls.read(SourceServiceGrpc.getFindSourceMethod(), request);
  }

  public FollowHeadsResponse heads(FollowHeadsRequest request) {
    return calls.read(SourceServiceGrpc.getFollowHeadsMethod(), request);
  }

  public JudgeVersionsResponse judge(JudgeVersionsRequest request) {
    return calls.read(SourceServiceGrpc.getJudgeVersionsMethod(), request);
  }

  public OfferVersionsResponse offer(OfferVersionsRequest request) {
    return calls.change(SourceServiceGrpc.getOfferVersionsMethod(), request);
  }

  public ListSourceNamesResponse names(ListSourceNamesRequest request) {
    return calls.read(SourceServiceGrpc.getListSourceNamesMethod(), request);
  }

  /// One page of the heads that the principal may read.
  public ListHeadsResponse list(ListHeadsRequest request) {
    return calls.read(SourceServiceGrpc.getListHeadsMethod(), request);
  }

  public CheckCommitResponse check(CheckCommitRequest request) {
    return calls.read(SourceServiceGrpc.getCheckCommitMethod(), request);
  }

  public AcceptVersionsResponse accept(AcceptVersionsRequest request) {
    return calls.change(SourceServiceGrpc.getAcceptVersionsMethod(), request);
  }

  public ForgetSourceResponse forget(ForgetSourceRequest request) {
    return calls.change(SourceServiceGrpc.getForgetSourceMethod(), request);
  }

  public SetSourceBranchResponse setBranch(SetSourceBranchRequest request) {
    return calls.change(SourceServiceGrpc.getSetSourceBranchMethod(), request);
  }
}
