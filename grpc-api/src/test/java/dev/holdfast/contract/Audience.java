package dev.holdfast.contract;

import java.util.List;
import java.util.stream.Stream;

/// Who makes each call of the API. The gRPC reference takes all its marks from this list, and
/// [GrpcReferenceTest] fails for a call that is missing here.
enum Audience {
  USERS(
      "users",
      "",
      """
      GetRecordSets ListRecordSets GetHistory PutRecordSets DeleteRecordSets Transact GiveBack
      WatchRecordSets
      CreateZone ImportZone GetZone ListZones DeleteZone SetHistoryLimit ListSecondaries ExportZone
      NotifySecondaries
      OpenPlan StageRecordSets SealPlan GetPlan ListPlans DiffPlan EnactPlan RollBack
      PreviewRollBack AbandonPlan WatchPlans PreviewPlan
      Explain ListConditions ListBackends ListDrift ForgetPlanner ReadTraffic
      GetOverview ListZoneSummaries PreviewAction GetOutcome StreamAudit ReadJournal
      Drain Undrain ListDrains WatchDrains SurveyDrain Freeze Unfreeze ListFreezes
      SetGuards GetGuards ListGuards GrantOverride ListOverrides RevokeOverride
      SetRetirement ListRetirements
      SetRollOutPolicy GetRollOut ListRollOuts ApproveStage AbortRollOut ResumeRollOut
      SignZone RollKey CancelRollover ConfirmDs UnsignZone GetSigning ExportKeys
      ListHeads CheckCommit AcceptVersions ForgetSource SetSourceBranch
      ForgetTarget ListTargets ListHeldEndpoints
      EnableAccess DisableAccess GrantRole RevokeRole ListRoles AddToken RevokeToken ListTokens
      Status GetMembership AddMember PromoteMember RemoveMember TransferLeadership
      SaveBackup ReportBackup
      """),
  PLANNERS(
      "planners",
      "Planners and the `plan` commands make this call. You need it only to write a planner of your own.",
      """
      ReportBackends UpdateBackends GetAgreedHealth InspectEndpoints FollowDefinitions ReportPlanner
      ListLiveNames ReportOrphans
      JoinSource FindSource FollowHeads JudgeVersions OfferVersions ListSourceNames
      """),
  ENACTORS(
      "enactors",
      "Enactors make this call. You need it only to write an enactor of your own.",
      "CleanUp ClaimEnactment ReportEnactment ReportGate"),
  NODES("nodes", "Only the nodes of the cluster make this call.", "Confirm"),
  LIBRARY(
      "the Java client",
      "The Java client multiplexes other calls over this stream. Your program need not use it.",
      "Exchange");

  /// The name of the audience in the reference.
  final String label;

  /// What the reference says at each call. It is empty for calls that need no mark.
  final String note;

  final List<String> calls;

  Audience(String label, String note, String calls) {
    this.label = label;
    this.note = note;
    this.calls = List.of(calls.strip().split("\\s+"));
  }

  static Stream<Audience> of(String call) {
    return Stream.of(values()).filter(audience -> audience.calls.contains(call));
  }
}
