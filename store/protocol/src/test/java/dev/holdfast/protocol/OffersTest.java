package dev.holdfast.protocol;

import static dev.holdfast.protocol.StoreFixture.a;
import static dev.holdfast.protocol.StoreFixture.only;
import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.guard.Retirement;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.OrphanScan.Fate;
import dev.holdfast.protocol.sources.OrphanScan.Reason;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.HeadProgress;
import dev.holdfast.source.Offer;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.VersionComparison;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Goal: an offer that does not fit its plan, its planner or its head changes nothing that it
/// should not. The planners of golden scripts never send such offers.
class OffersTest {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final DomainName WWW = DomainName.of("www.example.");
  private static final List<DomainName> NONE = List.of();

  private final StoreFixture store = StoreFixture.withZone();

  @BeforeEach
  void joinTwoSources() {
    FilesSample files = new FilesSample("zones", "", List.of(), 0);
    store.apply(new Command.JoinSource("web-planner", "web", files));
    store.apply(new Command.JoinSource("mail-planner", "mail", files));
  }

  @Test
  void aPlanIsSealedOnlyWithTheSourceAndVersionThatItWasOpenedWith() {
    long plan = open(Optional.of(files(1)));
    assertThat(seal(plan, WWW, offer("mail", 1, ZONE, NONE, NONE)))
        .containsExactly(new Refusal.VersionMissing(plan));

    plan = open(Optional.of(files(1)));
    assertThat(seal(plan, WWW, offer("web", 2, ZONE, NONE, NONE)))
        .containsExactly(new Refusal.VersionMissing(plan));

    plan = open(Optional.empty());
    assertThat(seal(plan, WWW, offer("web", 1, ZONE, NONE, NONE)))
        .containsExactly(new Refusal.VersionMissing(plan));
  }

  @Test
  void aPlanThatWasOpenedBeforeTheLastMoveIsRefusedEvenWithANewerBase() {
    long plan = open(Optional.of(files(2)));
    move(1, NONE, NONE);

    assertThat(seal(plan, WWW, offer("web", 2, ZONE, NONE, NONE)))
        .containsExactly(new Refusal.NotNewer(ZONE, "web", VersionComparison.HEAD_MOVED));
  }

  @Test
  void aPlanThatWasComputedBeforeTheLastMoveIsRefusedEvenIfItWasOpenedLater() {
    Offer late = offer("web", 2, ZONE, NONE, NONE);
    move(1, NONE, NONE);

    assertThat(seal(open(Optional.of(files(2))), WWW, late))
        .containsExactly(new Refusal.NotNewer(ZONE, "web", VersionComparison.HEAD_MOVED));
  }

  @Test
  void theOuterSideOfACutNeedsTheVersionOfTheOuterZone() {
    store.zone("sub.example.");
    long plan = open(Optional.of(files(1)));
    Offer ofInnerZone = offer("web", 1, DomainName.of("sub.example."), NONE, NONE);

    assertThat(seal(plan, DomainName.ofEndpoint("ns.sub.example.@example."), ofInnerZone))
        .containsExactly(new Refusal.VersionMissing(plan));
  }

  @Test
  void aPlannerMovesNoHeadOfAnotherSource() {
    Offer offer = offer("web", 1, ZONE, NONE, NONE);
    store.apply(
        new Command.JoinSource("web-planner", "mail", new FilesSample("zones", "", List.of(), 0)));

    assertThat(store.apply(new Command.OfferVersions(offer)).refusals())
        .containsExactly(new Refusal.NoSuchSource("web", Optional.empty()));
  }

  @Test
  void aNameThatTheHeadNeverHadIsNotMarkedEvenIfTheSameOfferAddsIt() {
    move(1, List.of(WWW), List.of(WWW));

    assertThat(head().names()).isEmpty();
    assertThat(head().marks()).isEmpty();
  }

  @Test
  void moreMarksThanASurveyListsAreTooManyForAnyBudget() {
    List<DomainName> marked = names("gone", Orphans.MAX_LISTED);
    DomainName first = marked.getFirst();
    store.apply(store.put(first.toString(), a(1)));
    Stream.of("p", "q").forEach(it -> store.apply(store.put(it + ".example.", a(1))));
    permitRetirement();
    move(1, marked, NONE);
    move(2, List.of(WWW, DomainName.of("p.example.")), NONE);
    move(3, NONE, marked);
    assertThat(fates()).singleElement().isInstanceOf(Fate.Due.class);

    move(4, NONE, List.of(WWW));
    assertThat(fates()).containsExactly(new Fate.Kept(Reason.TOO_MANY));
  }

  @Test
  void onlyWaitsFreezesAndSpentBudgetsEndInRetirement() {
    assertThat(Stream.of(Reason.values()).filter(it -> new Fate.Kept(it).endsInRetirement()))
        .containsExactly(Reason.FILES_UNKNOWN, Reason.ROLL_OUT);
    assertThat(new Fate.Waits(Reason.HEAD_NOT_LIVE).endsInRetirement()).isTrue();
    assertThat(
            new Fate.Refused(new Refusal.OverRetirementBudget(WWW, 1, Duration.ofHours(1), 0, 1))
                .endsInRetirement())
        .isTrue();
    assertThat(new Fate.Refused(new Refusal.StillATarget(WWW)).endsInRetirement()).isFalse();
  }

  private void permitRetirement() {
    store.apply(
        new Command.SetRetirement(
            ZONE, Optional.of(new Retirement.Terms(Duration.ofHours(1), 5, Duration.ofHours(1)))));
  }

  private Collection<Fate> fates() {
    Change trial = new Change("", "", store.now(), store.state().revision() + 1);
    return OrphanScan.of(store.state(), head(), trial).fates().values();
  }

  private SourceZone head() {
    return store.state().sources().find("web", ZONE).orElseThrow();
  }

  private static List<DomainName> names(String stem, int count) {
    return IntStream.range(0, count)
        .mapToObj(it -> DomainName.of(stem + it + ".example."))
        .toList();
  }

  private void move(long number, List<DomainName> added, List<DomainName> left) {
    assertThat(store.refusals(new Command.OfferVersions(offer("web", number, ZONE, added, left))))
        .isEmpty();
  }

  private Offer offer(
      String source, long number, DomainName zone, List<DomainName> added, List<DomainName> left) {
    Offer.Move move = new Offer.Move(HeadProgress.Extent.PLANNED, added, left);
    return new Offer(
        source,
        source + "-planner",
        store.state().revision(),
        Checkout.of(number),
        List.of(),
        List.of(
            new Offer.OfZone(
                zone, number, false, Checkout.Ancestry.UNKNOWN, false, Optional.of(move))));
  }

  private static SourceFiles files(long number) {
    return new SourceFiles("web", Checkout.of(number), false);
  }

  private long open(Optional<SourceFiles> files) {
    PlanOrigin origin =
        new PlanOrigin(
            PlanOrigin.Source.FILES, "web-planner", new FilesVersion(1, 1), false, true, files);
    return ((Outcome.PlanOpened) store.apply(new Command.OpenPlan(Optional.of(origin))))
        .generation();
  }

  private List<Refusal> seal(long plan, DomainName owner, Offer offer) {
    var staged =
        (Outcome.RecordSetsStaged)
            store.apply(
                new Command.StageRecordSets(
                    plan, 0, List.of(new Command.Desired(owner, only(a(1))))));
    return store
        .apply(
            new Command.SealPlan(
                plan, staged.digest(), staged.endpoints(), staged.recordSets(), Optional.of(offer)))
        .refusals();
  }
}
