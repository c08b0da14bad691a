package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.PlannerStatus;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Version;
import java.util.List;
import java.util.Optional;

/// The part of [FormatStory] about production branches. It leaves a source with a branch and its
/// last commit, a former branch, a rejected commit, a planner with a fetched commit, and a
/// placeholder with a contested copy.
final class BranchesStory {

  private static final DomainName ZONE = DomainName.of("branches.example.");
  private static final DomainName STRAY_ZONE = DomainName.of("stray.branches.example.");
  private static final String SOURCE = "shop";
  private static final String PLANNER = "planner-9";
  private static final String STRAY_PLANNER = "stray-9";

  private final FormatStory story;
  private long revision;

  BranchesStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    for (String planner : List.of(PLANNER, STRAY_PLANNER)) {
      submit(new Command.JoinSource(planner, SOURCE, new FilesSample(SOURCE, "", List.of(), 0)));
    }
    report(
        PLANNER,
        new PlannerStatus.Clone(
            "master", true, Optional.of(commit(4)), Optional.of(FormatLog.START)));
    report(
        STRAY_PLANNER,
        new PlannerStatus.Clone("master", false, Optional.empty(), Optional.empty()));
    assertThat(submit(new Command.SetSourceBranch(SOURCE, "main")))
        .isEqualTo(new Outcome.SourceBranchSet("master"));
    story.refused(new Command.SetSourceBranch("missing", "main"), Rule.NO_SUCH_SOURCE);

    assertThat(refusedZones(PLANNER, ZONE, 1, "main", Checkout.Ancestry.UNKNOWN)).isZero();
    assertThat(refusedZones(STRAY_PLANNER, STRAY_ZONE, 2, "idea", Checkout.Ancestry.UNKNOWN))
        .isOne();
    assertThat(refusedZones("", ZONE, 2, "idea", Checkout.Ancestry.AFTER)).isZero();
    // The squash merge does not contain the head.
    assertThat(refusedZones(PLANNER, ZONE, 3, "main", Checkout.Ancestry.APART)).isZero();

    Version first = new Version(1, Checkout.of(commit(1)).on("main"), false);
    submit(new Command.AcceptVersions(SOURCE, List.of(new Command.ZoneVersion(ZONE, first))));
    assertThat(refusedZones(PLANNER, ZONE, 1, "main", Checkout.Ancestry.BEFORE)).isZero();
    submit(new Command.SetSourceBranch(SOURCE, "release"));
    assertThat(refusedZones("", ZONE, 5, "release", Checkout.Ancestry.AFTER)).isZero();
  }

  private void report(String planner, PlannerStatus.Clone clone) {
    submit(
        new Command.ReportPlanner(
            planner,
            new PlannerStatus.Summary("", 0, 0, true, Optional.of(clone)),
            false,
            List.of(new Command.ReportedZone(ZONE, "")),
            List.of(),
            List.of(),
            List.of()));
  }

  /// Offers a commit that descends from the first one.
  private int refusedZones(
      String planner, DomainName zone, int number, String branch, Checkout.Ancestry toHead) {
    Offer.Move move = new Offer.Move(Extent.PLANNED, List.of(), List.of());
    Offer offer =
        new Offer(
            SOURCE,
            planner,
            revision,
            Checkout.of(commit(number)).on(branch),
            List.of(),
            List.of(new Offer.OfZone(zone, number, false, toHead, false, Optional.of(move))));
    Offer.BranchCheck check =
        new Offer.BranchCheck(
            number == 1 ? "" : commit(1).key(),
            Checkout.Ancestry.AFTER,
            planner.equals(PLANNER),
            false);
    return ((Outcome.VersionsOffered) submit(new Command.OfferVersions(offer.with(check))))
        .refused();
  }

  private static Commit commit(int number) {
    return new Commit(
        ("a" + number).repeat(20),
        FormatLog.START.plusSeconds(number),
        "shop team",
        "Edit " + number);
  }

  private Outcome submit(Command command) {
    Reply reply = story.submit(command);
    revision = reply.revision();
    return reply.outcome();
  }
}
