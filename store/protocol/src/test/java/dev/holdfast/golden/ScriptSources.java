package dev.holdfast.golden;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.drift.Orphans;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.FilesVersion;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.plan.PlanOrigin;
import dev.holdfast.protocol.reports.EndpointStatus;
import dev.holdfast.protocol.sources.HeadLiveness;
import dev.holdfast.protocol.sources.OrphanScan;
import dev.holdfast.protocol.sources.ParentSide;
import dev.holdfast.protocol.sources.PlannerHeads;
import dev.holdfast.protocol.sources.RetirementTransitions;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.Request;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.protocol.write.AnswerWriter;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Head;
import dev.holdfast.source.HeadProgress.Extent;
import dev.holdfast.source.HeadStatus;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceFiles;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import dev.holdfast.zone.Zones;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Acts as planners with sources in a golden script. Their files are those of the zone `example.`
///
/// `files one c2 after: www.example. A 60 .1` lets the planner `one` offer commit 2, with a plan of
/// the names that differ, and enacts that plan. The version can also be a number such as `#2`, or
/// `plain`. The planner `ci` submits files once.
///
/// | word | meaning |
/// |---|---|
/// | `after`, `before`, `apart` | what the clone knows of the head's commit |
/// | `had` | the planner has had the head while it ran |
/// | `report` | it only reports its version |
/// | `partly`, `lost` | it leaves something unplanned, or has lost the zone's files |
/// | `slowly` | its last command is sent by a later line `finish one` |
/// | `held` | the plan is not enacted |
/// | `in eu.example.` | the files are those of another zone, or of a part of one |
/// | `ahead` | it has read the heads in another cluster, at a revision that this one has not reached |
/// | `edited` | the files differ from their commit |
/// | `on main` | the commit is on that branch |
/// | `from c1` | the offer lists that ancestor |
/// | `last-after`, `last-before`, `last-apart`, `last-unknown` | what the clone knows of the branch's last commit; without such a word, the client knows no branches |
/// | `last-unread` | it has read the branch before that had its last commit |
/// | `strict`, `unreadable` | it runs with `--branch`, or cannot read its repository |
///
/// The planner `one/team` is run by the caller `team`.
final class ScriptSources {

  private static final DomainName ZONE = DomainName.of("example.");
  private static final String SUBMITTER = "ci";

  private final ScriptStore store;
  private final Map<String, String> sources = new HashMap<>();
  private final Map<String, Command> unsent = new HashMap<>();

  ScriptSources(ScriptStore store) {
    this.store = store;
  }

  private static String key(String planner) {
    return planner.equals(SUBMITTER) ? "" : ScriptPlanners.key(planner);
  }

  private static String caller(String planner) {
    return planner.substring(planner.indexOf('/') + 1);
  }

  private static DomainName zone(List<String> words) {
    return after("in", words).map(DomainName::of).orElse(ZONE);
  }

  static Optional<String> after(String keyword, List<String> words) {
    return words.stream().dropWhile(it -> !it.equals(keyword)).skip(1).findFirst();
  }

  /// `one dns`, or `one with a.example.,b.example.`, optionally with `at REPOSITORY`
  List<String> join(List<String> words) {
    String planner = words.getFirst();
    boolean isNamed = !words.contains("with");
    FilesSample files =
        FilesSample.of(
            "zones",
            words.contains("at") ? words.getLast() : "",
            isNamed ? List.of() : ScriptCommand.names(words.get(2)),
            Set.of(ZONE));
    Step step =
        apply(planner, new Command.JoinSource(key(planner), isNamed ? words.get(1) : "", files));
    if (step.reply().outcome() instanceof Outcome.SourceJoined joined) {
      sources.put(planner, joined.source());
    }
    return StepText.lines(step);
  }

  List<String> files(String line) {
    String[] parts = line.split(": ", 2);
    List<String> words = List.of(parts[0].split(" "));
    String planner = words.getFirst();
    List<Command.Desired> entries = ScriptFiles.parse(parts[1]);
    Offer offer =
        offer(words, parts[1].hashCode(), entries.stream().map(it -> it.owner().plain()).toList());
    List<Command.Desired> differing = entries.stream().filter(this::differs).toList();
    List<String> lines =
        new ArrayList<>(
            List.of(
                StepText.word(
                    VersionOrder.judge(
                        store.state(), caller(planner), offer, offer.zones().getFirst()))));
    unsent.put(
        planner,
        differing.isEmpty() || words.contains("report")
            ? new Command.OfferVersions(offer)
            : staged(planner, offer, differing));
    if (!words.contains("slowly")) {
      lines.addAll(finish(words));
    }
    return lines;
  }

  private Offer offer(List<String> words, long digest, List<DomainName> names) {
    String source = sources.get(words.getFirst());
    List<DomainName> left =
        store.state().sources().find(source, zone(words)).stream()
            .flatMap(it -> it.names().keySet().stream())
            .filter(it -> !names.contains(it))
            .toList();
    Extent extent =
        words.contains("lost")
            ? Extent.NO_FILES
            : words.contains("partly") ? Extent.PARTLY_PLANNED : Extent.PLANNED;
    Checkout.Ancestry ancestry =
        Stream.of(Checkout.Ancestry.values())
            .filter(it -> words.contains(StepText.word(it)))
            .findAny()
            .orElse(Checkout.Ancestry.UNKNOWN);
    Offer.OfZone zone =
        new Offer.OfZone(
            zone(words),
            digest,
            words.contains("edited"),
            ancestry,
            words.contains("had"),
            Optional.empty());
    return new Offer(
        source,
        key(words.getFirst()),
        PlannerHeads.ofSource(store.state(), caller(words.getFirst()), source, 0).revision()
            + (words.contains("ahead") ? 1_000 : 0),
        checkout(words.get(1)).on(after("on", words).orElse("")),
        after("from", words).map(it -> checkout(it).key()).stream().toList(),
        List.of(words.contains("report") ? zone : zone.with(new Offer.Move(extent, names, left))),
        branchCheck(source, words));
  }

  private Optional<Offer.BranchCheck> branchCheck(String source, List<String> words) {
    Optional<Branch> read =
        PlannerHeads.ofSource(store.state(), caller(words.getFirst()), source, 0)
            .branch()
            .filter(_ -> !words.contains("last-unread"));
    Checkout.Ancestry ancestry =
        Stream.of(Checkout.Ancestry.values())
            .filter(it -> words.contains("last-" + StepText.word(it)))
            .findAny()
            .orElse(Checkout.Ancestry.UNKNOWN);
    return Optional.of(
            new Offer.BranchCheck(
                read.map(Branch::lastKey).orElse(""),
                ancestry,
                words.contains("strict"),
                words.contains("unreadable")))
        .filter(_ -> words.stream().anyMatch(it -> it.startsWith("last-")));
  }

  private static Checkout checkout(String word) {
    String digit = word.substring(1);
    return switch (word.charAt(0)) {
      case 'c' ->
          Checkout.of(
              new Commit(
                  digit.repeat(40),
                  Instant.ofEpochSecond(Long.parseLong(digit)),
                  "ada",
                  "Edit " + digit));
      case '#' -> Checkout.of(Long.parseLong(digit));
      default -> Checkout.NONE;
    };
  }

  private boolean differs(Command.Desired entry) {
    EndpointStatus status = EndpointStatus.reader(store.state(), store.now()).apply(entry.owner());
    if (status.waiting().isEmpty()
        && status.provenance() instanceof Provenance.ByHand put
        && entry.contents().asList().stream()
            .anyMatch(set ->
                !put.types().contains(set.type()) && !status.live().asList().contains(set))) {
      return true;
    }
    return !entry
        .contents()
        .equals(
            status
                .waiting()
                .map(EndpointStatus.Waiting::contents)
                .orElse(
                    status.provenance() instanceof Provenance.ByHand edit
                        ? edit.planned()
                        : status.live()));
  }

  /// Opens and stages a plan, and returns the command that seals it.
  private Command staged(String planner, Offer offer, List<Command.Desired> entries) {
    Offer.OfZone zone = offer.zones().getFirst();
    PlanOrigin origin =
        new PlanOrigin(
            planner.equals(SUBMITTER) ? PlanOrigin.Source.OTHER : PlanOrigin.Source.FILES,
            offer.planner(),
            new FilesVersion(zone.digest(), offer.base()),
            false,
            true,
            Optional.of(new SourceFiles(offer.source(), offer.checkout(), zone.isEdited())));
    long plan =
        store
            .accept(caller(planner), new Command.OpenPlan(Optional.of(origin)))
            .state()
            .lastGeneration();
    var staged =
        (Outcome.RecordSetsStaged)
            store
                .accept(caller(planner), new Command.StageRecordSets(plan, 0, entries))
                .reply()
                .outcome();
    return new Command.SealPlan(
        plan, staged.digest(), staged.endpoints(), staged.recordSets(), Optional.of(offer));
  }

  List<String> finish(List<String> words) {
    Command command = unsent.remove(words.getFirst());
    Step step = apply(words.getFirst(), command);
    if (command instanceof Command.SealPlan seal
        && step.reply().outcome() instanceof Outcome.Refused) {
      store.accept(caller(words.getFirst()), new Command.AbandonPlan(seal.generation()));
    } else if (command instanceof Command.SealPlan seal && !words.contains("held")) {
      step =
          apply(
              "enactor",
              ScriptCommand.parse(
                  store.state(), "enact %d all independent".formatted(seal.generation())));
    }
    return StepText.lines(step);
  }

  /// `ci c1 in eu.example.: www.eu.example. A 60 .1` accepts files that nobody has reported.
  List<String> acceptFiles(String line) {
    String[] parts = line.split(": ", 2);
    List<String> words = List.of(parts[0].split(" "));
    Offer offer = offer(words, parts[1].hashCode(), List.of());
    Command.ZoneVersion version =
        new Command.ZoneVersion(zone(words), offer.versionOf(offer.zones().getFirst()));
    return StepText.lines(
        apply("ada", new Command.AcceptVersions(offer.source(), List.of(version))));
  }

  /// Accepts the version that a planner has reported.
  List<String> accept(List<String> words) {
    String planner = words.getFirst();
    Version version =
        PlannerHeads.read(store.state(), key(planner), 0).changed().stream()
            .filter(it -> it.zone().equals(zone(words)))
            .findFirst()
            .flatMap(HeadStatus::ownCopy)
            .orElseThrow()
            .version();
    return StepText.lines(
        apply(
            "ada",
            new Command.AcceptVersions(
                sources.get(planner), List.of(new Command.ZoneVersion(zone(words), version)))));
  }

  /// Applies what the leader would propose, and shows the heads with the fates of their marked
  /// names.
  List<String> heads() {
    List<String> lines = new ArrayList<>();
    // The retirement of a host frees its PTR record in another zone.
    int retirements;
    do {
      retirements = lines.size();
      for (Command.Retire retire : RetirementTransitions.due(store.state(), store.now())) {
        if (store.accept(AnswerWriter.AUTHOR, retire).reply().outcome()
                instanceof Outcome.Retired it
            && !it.names().isEmpty()) {
          lines.add("retired " + it.names());
        }
      }
    } while (lines.size() > retirements);
    State state = store.state();
    assertThat(RetirementTransitions.due(state, store.now())).isEmpty();
    Zones indexed = Zones.of(state.zones().byName());
    assertThat(state.zones().hosts()).isEqualTo(indexed.hosts());
    assertThat(state.zones().parentAliases()).isEqualTo(indexed.parentAliases());
    for (SourceZone stored : state.sources().all().toList()) {
      lines.add(
          "%s: %s; edition %d, %d names, %s%s"
              .formatted(
                  stored.source() + (stored.zone().equals(ZONE) ? "" : " in " + stored.zone()),
                  stored.head().version().text(),
                  stored.head().edition(),
                  stored.names().size(),
                  HeadLiveness.obstacle(state, stored).map(StepText::word).orElse("fully applied"),
                  stored.head().progress().isMixed() ? ", mixed" : ""));
      lines.addAll(
          ScriptRetirement.fates(
              stored.marks().keySet().stream()
                  .map(it -> ParentSide.meantBy(state, stored.zone(), it).owner())
                  .toList(),
              OrphanScan.of(state, stored, new Change("", "", state.clock(), state.revision() + 1))
                  .fates()));
    }
    return lines;
  }

  /// `dns example. a.example.,b.example.`
  List<String> review(List<String> words) {
    Orphans.Report lacking = ScriptRetirement.report(words.subList(1, words.size()));
    return ScriptRetirement.fates(
        lacking.names(),
        OrphanScan.preview(
            store.state(),
            store.state().sources().find(words.getFirst(), ZONE).orElseThrow(),
            lacking,
            !words.contains("held")));
  }

  /// What a planner reads of its heads. With `one after 7`, it has read them at that revision.
  List<String> read(List<String> words) {
    long after = words.contains("after") ? Long.parseLong(words.getLast()) : 0;
    PlannerHeads heads = PlannerHeads.read(store.state(), key(words.getFirst()), after);
    return List.of(
        "%d heads, changed: %s; earlier planners report on %s"
            .formatted(
                heads.total(),
                heads.changed().stream().map(HeadStatus::zone).toList(),
                heads.ofEarlierPlanners()));
  }

  List<String> showBranch(String source) {
    return List.of(
        store
            .state()
            .sources()
            .byName()
            .get(source)
            .branch()
            .map(it ->
                it.name()
                    + it.last()
                        .map(last ->
                            " at %s since revision %d".formatted(last.shortId(), it.acceptedAt()))
                        .orElse(" without a last commit"))
            .orElse("none"));
  }

  /// The lineages of a source, and the planners whose versions its heads have stored.
  List<String> show(String source) {
    List<String> lines = new ArrayList<>();
    for (Source.Lineage it : store.state().sources().byName().get(source).lineages()) {
      lines.add("%s follows %s".formatted(it.key(), it.ancestors()));
    }
    for (SourceZone it : store.state().sources().of(source).toList()) {
      lines.add(
          "%s has copies of %s"
              .formatted(it.zone(), it.head().copies().stream().map(Head.Copy::planner).toList()));
    }
    return lines;
  }

  private Step apply(String planner, Command command) {
    return store.apply(new Request(Optional.empty(), caller(planner), "", command));
  }
}
