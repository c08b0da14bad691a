package dev.holdfast.server;

import dev.holdfast.source.Commit;
import dev.holdfast.v1.CommitAncestry;
import dev.holdfast.v1.HeadExtent;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.OfferVersionsRequest;
import dev.holdfast.v1.OfferedZone;
import dev.holdfast.v1.OpenPlanRequest;
import dev.holdfast.v1.PlanFiles;
import dev.holdfast.v1.PlanServiceGrpc;
import dev.holdfast.v1.PlanSource;
import dev.holdfast.v1.PlannerClone;
import dev.holdfast.v1.PlannerServiceGrpc;
import dev.holdfast.v1.ReportPlannerRequest;
import dev.holdfast.v1.SealPlanRequest;
import dev.holdfast.v1.SourceServiceGrpc;
import dev.holdfast.v1.StageRecordSetsRequest;
import dev.holdfast.v1.VersionOffer;
import io.grpc.Channel;
import java.util.stream.Stream;

/// Makes the calls of one source's planners, one at a time, so that a test decides how far they
/// come.
///
/// @param subject of all its commits
public record TestSource(Channel channel, String name, String subject) {

  public TestSource(Channel channel, String name) {
    this(channel, name, "Move the shop");
  }

  public TestSource(RunningNode node, String name, String subject) {
    this(node.channel(), name, subject);
  }

  /// The id of a commit, which a test names by one hexadecimal digit.
  public static String id(char commit) {
    return String.valueOf(commit).repeat(40);
  }

  public SourceServiceGrpc.SourceServiceBlockingStub stub() {
    return SourceServiceGrpc.newBlockingStub(channel);
  }

  /// Joins the source, and reports these zones.
  public void report(String planner, String... zones) {
    report(ReportPlannerRequest.newBuilder().setPlanner(planner), zones);
  }

  public void report(String planner, PlannerClone.Builder clone, String... zones) {
    report(ReportPlannerRequest.newBuilder().setPlanner(planner).setGitClone(clone), zones);
  }

  private void report(ReportPlannerRequest.Builder report, String... zones) {
    join(report.getPlanner());
    Stream.of(zones).forEach(zone -> report.addZonesBuilder().setName(zone));
    PlannerServiceGrpc.newBlockingStub(channel).reportPlanner(report.setKnowsSources(true).build());
  }

  /// Offers a version as a client that knows branches, and whose commit descends from the last one
  /// of the production branch.
  public void offerOn(String branch, String planner, String history, OfferedZone.Builder... zones) {
    VersionOffer.Builder offer = version(planner, history, zones);
    offer.getCheckoutBuilder().setBranch(branch);
    offer.getBranchCheckBuilder().setAncestry(CommitAncestry.COMMIT_ANCESTRY_AFTER);
    offer(offer);
  }

  private long join(String planner) {
    return stub()
        .joinSource(JoinSourceRequest.newBuilder().setPlanner(planner).setSource(name).build())
        .getHeader()
        .getRevision();
  }

  /// The files of a zone, wholly planned, whose commit descends from the head unless the store
  /// knows better.
  public static OfferedZone.Builder files(String zone, long digest) {
    return OfferedZone.newBuilder()
        .setZone(zone)
        .setDigest(digest)
        .setAncestry(CommitAncestry.COMMIT_ANCESTRY_AFTER)
        .setExtent(HeadExtent.HEAD_EXTENT_PLANNED);
  }

  /// @param planner empty for files that are submitted once
  /// @param history the commit after its ancestors, such as `abc`; or a number such as `#7`; or
  ///   empty
  public VersionOffer.Builder version(
      String planner, String history, OfferedZone.Builder... zones) {
    var offer =
        VersionOffer.newBuilder()
            .setSource(name)
            .setPlanner(planner)
            .setBaseRevision(join(planner));
    Stream.of(zones).forEach(offer::addZones);
    if (history.startsWith("#")) {
      offer.getCheckoutBuilder().setNumber(Long.parseLong(history.substring(1)));
    } else if (!history.isEmpty()) {
      offer
          .getCheckoutBuilder()
          .getCommitBuilder()
          .setId(id(history.charAt(history.length() - 1)))
          .setAuthor("Ada")
          .setSubject(subject);
      history
          .chars()
          .limit(history.length() - 1)
          .forEach(it -> offer.addAncestors(id((char) it).substring(0, Commit.KEY_DIGITS)));
    }
    return offer;
  }

  public void offer(String planner, String history, OfferedZone.Builder... zones) {
    offer(version(planner, history, zones));
  }

  public void offer(VersionOffer.Builder offer) {
    stub().offerVersions(OfferVersionsRequest.newBuilder().setOffer(offer).build());
  }

  /// Seals a plan that gives one name an address, and returns its generation.
  public long plan(VersionOffer.Builder offer, String owner, String address) {
    var plans = PlanServiceGrpc.newBlockingStub(channel);
    long generation =
        plans
            .openPlan(
                OpenPlanRequest.newBuilder()
                    .setPlanner(offer.getPlanner())
                    .setStatesDefinitions(true)
                    .setSource(
                        offer.getPlanner().isEmpty()
                            ? PlanSource.PLAN_SOURCE_OTHER
                            : PlanSource.PLAN_SOURCE_FILES)
                    .setFiles(
                        PlanFiles.newBuilder().setSource(name).setCheckout(offer.getCheckout()))
                    .build())
            .getGeneration();
    var staged =
        new Planner(channel, offer.getZones(0).getZone())
            .stage(
                StageRecordSetsRequest.newBuilder()
                    .setGeneration(generation)
                    .addEndpoints(Planner.address(owner, address))
                    .build());
    plans.sealPlan(
        SealPlanRequest.newBuilder()
            .setGeneration(generation)
            .setDigest(staged.getStagedDigest())
            .setEndpointCount(1)
            .setRecordSetCount(1)
            .setOffer(offer)
            .build());
    return generation;
  }
}
