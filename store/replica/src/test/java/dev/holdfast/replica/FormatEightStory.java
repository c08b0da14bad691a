package dev.holdfast.replica;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.access.Grant;
import dev.holdfast.access.Principal;
import dev.holdfast.access.Role;
import dev.holdfast.access.Scope;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Reply;
import dev.holdfast.protocol.state.Rule;
import dev.holdfast.protocol.state.SavedBackup;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.Version;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The part of [FormatStory] for format 8 and later. It leaves a source with commits and one with
/// numbers, in which every list and table has an entry.
final class FormatEightStory {

  private static final DomainName ZONE = DomainName.of("sources.example.");
  private static final DomainName WWW = name("www");
  private static final DomainName MAIL = name("mail");
  private static final DomainName OLD = name("old");
  private static final DomainName SHOP = name("shop");
  private static final DomainName OFFICE = name("office");
  private static final String WEB = "web";
  private static final String PLANNER = "planner-8";
  private static final String LATE_PLANNER = "late-8";
  private static final Offer.Move SAME_NAMES = new Offer.Move(Extent.PLANNED, List.of(), List.of());

  private final FormatStory story;
  private long revision;

  FormatEightStory(FormatStory story) {
    this.story = story;
  }

  void run() {
    submit(new Command.Unfreeze(new Command.Held.WholeStore()));
    new VerdictsStory(story).run();
    new UndoStory(story).run();
    new KeysAndCapitalsStory(story).run();
    firstCommit();
    retirement();
    latePlanner();
    goingBack();
    secondTeam();
    forgetting();
    backups();
    if (story.has(Feature.REVERTED_NAMES)) {
      revertBelowWildcard();
    }
    if (story.has(Feature.CARRIED_VALUES)) {
      cleanUpOfACarriedValue();
    }
    if (story.has(Feature.EXACT_MARKS)) {
      putAtANameThatNoPlanHasWritten();
    }
    callerWithoutTheRole();
    submit(
        new Command.RollBack(
            new Command.Selection.Endpoints(List.of(WWW)),
            new Command.Destination.Previous(),
            List.of(),
            false));
    submit(new Command.Freeze(new Command.Held.WholeStore()));
  }

  private void firstCommit() {
    byte[] host = MAIL.toWire();
    Rdata exchanger =
        Rdata.of(ByteBuffer.allocate(2 + host.length).putShort((short) 10).put(host).array());
    submit(
        new Command.CreateZone(
            ZONE,
            new Soa(60, WWW, WWW, 1, 1, 1, 1),
            Serial.FIRST,
            RecordSets.of(
                RecordSet.of(RecordType.NS, 60, Rdata.of(DomainName.of("ns.invalid.").toWire())),
                RecordSet.of(RecordType.MX, 60, exchanger))));
    submit(
        new Command.PutRecordSets(
            List.of(new Command.Put(SHOP, FormatStory.addresses(60, 1))), List.of(), List.of()));
    story.refused(new Command.OfferVersions(ofCommit(PLANNER, 1, SAME_NAMES)), Rule.NO_SUCH_SOURCE);
    for (String planner : List.of(PLANNER, LATE_PLANNER)) {
      assertThat(submit(new Command.JoinSource(planner, "", files(MAIL, OLD, SHOP, WWW))))
          .isEqualTo(new Outcome.SourceJoined(WEB, true));
    }
    makeLive(
        staged(
            ofCommit(PLANNER, 1, new Offer.Move(Extent.PLANNED, List.of(SHOP), List.of())),
            1,
            MAIL,
            OLD,
            WWW));
  }

  /// The mail host keeps its mark, because the MX record points to it.
  private void retirement() {
    submit(
        new Command.SetRetirement(
            ZONE,
            Optional.of(new Retirement.Terms(Duration.ofSeconds(2), 10, Duration.ofDays(1)))));
    makeLive(
        staged(
            ofCommit(PLANNER, 2, new Offer.Move(Extent.PLANNED, List.of(), List.of(MAIL, OLD))),
            2,
            WWW));
    assertThat(retire()).isEmpty();
    story.refused(
        new Command.DeleteRecordSets(
            List.of(new Command.Deletion(SHOP, Optional.empty())), List.of(), List.of()),
        Rule.RETIREMENT,
        "never-empty");
    assertThat(retire()).containsExactly(OLD);
  }

  private void latePlanner() {
    Command.SealPlan late = staged(ofCommit(LATE_PLANNER, 1, SAME_NAMES), 1, WWW);
    story.refused(late, Rule.STALE_FILES);
    story.refused(
        new Command.SealPlan(late.generation(), late.digest(), late.endpoints(), late.recordSets()),
        Rule.STALE_FILES);
    assertThat(submit(new Command.OfferVersions(ofCommit(LATE_PLANNER, 1, SAME_NAMES))))
        .isEqualTo(new Outcome.VersionsOffered(1, 0, 0));
  }

  /// Leaves a rejected commit, and an accepted version that no planner has offered.
  private void goingBack() {
    assertThat(submit(new Command.OfferVersions(ofCommit(PLANNER, 3, SAME_NAMES))))
        .isEqualTo(new Outcome.VersionsOffered(0, 0, 0));
    accept(2);
    assertThat(submit(new Command.OfferVersions(ofCommit(PLANNER, 2, SAME_NAMES))))
        .isEqualTo(new Outcome.VersionsOffered(0, 1, 0));
    accept(1);
  }

  private void secondTeam() {
    submit(new Command.JoinSource("", "office", files(OFFICE)));
    story.refused(staged(numbered("office"), 3, WWW), Rule.OTHER_SOURCE);
    makeLive(staged(numbered("office"), 3, OFFICE));
    submit(new Command.Retire("office", ZONE));
  }

  private void revertBelowWildcard() {
    DomainName added = name("new.apps");
    submit(new Command.JoinSource("", "apps", files()));
    makeLive(staged(numbered("apps", 1, SAME_NAMES), 1, name("*.apps")));
    makeLive(staged(numbered("apps", 2, SAME_NAMES), 2, added));
    submit(
        new Command.OfferVersions(
            numbered("apps", 3, new Offer.Move(Extent.PLANNED, List.of(), List.of(added)))));
    assertThat(((Outcome.Retired) submit(new Command.Retire("apps", ZONE))).names())
        .containsExactly(added);
  }

  private void cleanUpOfACarriedValue() {
    DomainName waiting = name("carried");
    submit(new Command.JoinSource("", "carrier", files()));
    Command.SealPlan first = staged(numbered("carrier", 1, SAME_NAMES), 1, waiting);
    submit(first);
    submit(staged(numbered("carrier", 2, SAME_NAMES), 1, waiting));
    var cleanUp =
        (Outcome.CleanedUp) submit(new Command.CleanUp(1, Duration.ofDays(1), Optional.empty()));
    assertThat(cleanUp.spared())
        .contains(new Outcome.SparedPlan(first.generation(), Outcome.Spared.WANTED));
  }

  private void putAtANameThatNoPlanHasWritten() {
    DomainName found = name("found");
    submit(putAddress(found, 1));
    submit(new Command.JoinSource("", "finder", files()));
    submit(
        new Command.OfferVersions(
            numbered("finder", 1, new Offer.Move(Extent.PLANNED, List.of(found), List.of()))));
    submit(putAddress(found, 2));
  }

  private static Command putAddress(DomainName owner, int address) {
    return new Command.PutRecordSets(
        List.of(new Command.Put(owner, FormatStory.addresses(60, address))), List.of(), List.of());
  }

  private void forgetting() {
    submit(new Command.JoinSource("", "former", files()));
    submit(new Command.OfferVersions(numbered("former")));
    submit(new Command.ForgetSource("former", Optional.of(ZONE)));
    story.refused(new Command.ForgetSource("former", Optional.of(ZONE)), Rule.NO_SUCH_SOURCE);
    submit(new Command.ForgetSource("former", Optional.empty()));
    submit(new Command.NoteMembers("remove n3", "requested"));
  }

  private void backups() {
    submit(new Command.GrantRole(new Grant(new Principal("timer"), Role.BACKUP, Scope.STORE)));
    submit(new Command.ReportBackup(new SavedBackup(7, Instant.parse("2020-01-01T00:00:00Z"))));
  }

  private void callerWithoutTheRole() {
    submit(
        new Command.GrantRole(
            new Grant(new Principal("tester"), Role.PLANNER, new Scope.Suffix(OFFICE))));
    submit(new Command.EnableAccess());
    story.send(
        Story.keyed("of-others", new Command.JoinSource("", WEB, files())), Rule.OTHER_SOURCE);
    submit(new Command.DisableAccess());
  }

  private List<DomainName> retire() {
    return ((Outcome.Retired) submit(new Command.Retire(WEB, ZONE))).names();
  }

  private void accept(int commit) {
    submit(
        new Command.AcceptVersions(
            WEB,
            List.of(new Command.ZoneVersion(ZONE, new Version(-commit, checkout(commit), false)))));
  }

  private Offer ofCommit(String planner, int commit, Offer.Move move) {
    return new Offer(
        WEB,
        planner,
        revision,
        checkout(commit),
        IntStream.range(0, commit).mapToObj(it -> checkout(it).key()).toList().reversed(),
        List.of(
            new Offer.OfZone(
                ZONE,
                -commit,
                commit == 3,
                Checkout.Ancestry.AFTER,
                commit > 1,
                Optional.of(move))));
  }

  private Offer numbered(String source) {
    return numbered(source, 41, SAME_NAMES);
  }

  private Offer numbered(String source, int number, Offer.Move move) {
    return new Offer(
        source,
        "",
        revision,
        Checkout.of(number),
        List.of(),
        List.of(
            new Offer.OfZone(
                ZONE, number, false, Checkout.Ancestry.UNKNOWN, false, Optional.of(move))));
  }

  private static Checkout checkout(int commit) {
    return Checkout.of(
        new Commit(
            Integer.toString(commit).repeat(40),
            FormatLog.START.plusSeconds(commit),
            "web team",
            "Änderung " + commit));
  }

  private static FilesSample files(DomainName... names) {
    return new FilesSample(WEB, "dns.git:web", List.of(names), names.length);
  }

  /// Stages a plan that gives each name one address, and returns the command that would seal it.
  private Command.SealPlan staged(Offer offer, int address, DomainName... names) {
    PlanOrigin origin =
        new PlanOrigin(
            offer.planner().isEmpty() ? PlanOrigin.Source.OTHER : PlanOrigin.Source.FILES,
            offer.planner(),
            new FilesVersion(address, revision),
            false,
            true,
            Optional.of(new SourceFiles(offer.source(), offer.checkout(), false)));
    long plan =
        ((Outcome.PlanOpened) submit(new Command.OpenPlan(Optional.of(origin)))).generation();
    List<Command.Desired> contents =
        Stream.of(names)
            .map(it -> new Command.Desired(it, RecordSets.of(FormatStory.addresses(60, address))))
            .toList();
    var staged = (Outcome.RecordSetsStaged) submit(new Command.StageRecordSets(plan, 0, contents));
    return new Command.SealPlan(
        plan, staged.digest(), staged.endpoints(), staged.recordSets(), Optional.of(offer));
  }

  private void makeLive(Command.SealPlan seal) {
    submit(seal);
    submit(FormatStory.enactment(seal.generation()));
  }

  private Outcome submit(Command command) {
    Reply reply = story.submit(command);
    revision = reply.revision();
    return reply.outcome();
  }

  private static DomainName name(String label) {
    return DomainName.of(label + "." + ZONE);
  }
}
