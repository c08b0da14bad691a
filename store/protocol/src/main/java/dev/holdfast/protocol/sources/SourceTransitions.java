package dev.holdfast.protocol.sources;

import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Change;
import dev.holdfast.format.Feature;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.PlannerScope;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Head;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Sources;
import dev.holdfast.zone.NameState;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/// JoinSource, AcceptVersions and ForgetSource.
public final class SourceTransitions {

  public static final int MAX_PER_CALLER = 1_000;

  /// Planners in containers get a new name at each start, so a source forgets its oldest silent
  /// ones beyond this number.
  public static final int MAX_PLANNERS = 100;

  /// The room that the name of a new source leaves for a number.
  private static final int SUFFIX_CHARACTERS = 8;

  private SourceTransitions() {}

  public static Transition joinSource(State state, Command.JoinSource command, Change change) {
    Sources sources = state.sources();
    String caller = change.author();
    Predicate<String> mayJoin =
        source ->
            state.sources().isMember(command.planner(), source)
                || state
                    .sources()
                    .of(source)
                    .allMatch(it -> VersionOrder.plansAll(state, caller, it));
    Membership membership =
        command.source().isEmpty()
            ? sources
                .membershipOf(command.planner())
                .filter(Membership::isCertain)
                .or(() -> find(state, command.files(), mayJoin))
                .orElseGet(() ->
                    new Membership(freeName(state.sources(), command.files().directory()), true))
            : new Membership(command.source(), true);
    if (!mayJoin.test(membership.source())) {
      return Transition.refused(state, new Refusal.SourceOfOthers(membership.source()));
    }
    if (!sources.byName().containsKey(membership.source())) {
      if (sources.byName().values().stream().filter(it -> it.founder().equals(caller)).count()
          >= MAX_PER_CALLER) {
        return Transition.refused(state, new Refusal.TooManySources(MAX_PER_CALLER));
      }
      sources =
          sources.with(
              Source.begun(
                  membership.source(),
                  caller,
                  withinRole(command.files(), PlannerScope.ofCaller(state, caller))));
      // A job may have read the heads of an earlier source with this name.
      sources = afterLossOfHeads(state, sources, membership.source(), change);
    }
    if (!command.planner().isEmpty()
        && !sources.membershipOf(command.planner()).equals(Optional.of(membership))) {
      sources =
          sources.withMembers(
              withFreeSlot(state, membership.source())
                  .plus(command.planner(), new Sources.Member(membership, change.at(), "")));
    }
    return Transition.of(
        state.with(sources), new Outcome.SourceJoined(membership.source(), membership.isCertain()));
  }

  /// An offer lists only differences from the head that its planner has read. As a first head it
  /// would lack the other names, and count as fully applied whatever their records are.
  public static Sources afterLossOfHeads(
      State state, Sources sources, String source, Change change) {
    return state.has(Feature.LOST_HEADS)
        ? sources.with(sources.byName().get(source).losingHeadsAt(change.revision()))
        : sources;
  }

  /// A caller must not draw the planners of other teams into its source.
  private static FilesSample withinRole(FilesSample files, PlannerScope scope) {
    return new FilesSample(
        files.directory(),
        files.location(),
        files.names().stream().filter(scope::covers).toList(),
        files.total());
  }

  private static SortedTable<String, Sources.Member> withFreeSlot(State state, String source) {
    SortedTable<String, Sources.Member> members = state.sources().members();
    List<String> own =
        members.keySet().stream().filter(it -> state.sources().isMember(it, source)).toList();
    return own.size() < MAX_PLANNERS
        ? members
        : members.minus(
            Collections.min(
                own,
                Comparator.comparing((String it) -> state.planners().byKey().containsKey(it))
                    .thenComparing(it -> members.get(it).joinedAt())));
  }

  private static String freeName(Sources sources, String directory) {
    String stem =
        Source.isName(directory) && directory.length() + SUFFIX_CHARACTERS <= Source.NAME_CHARACTERS
            ? directory
            : "files";
    String name = stem;
    for (int number = 2; sources.byName().containsKey(name); number++) {
      name = stem + "-" + number;
    }
    return name;
  }

  /// The source with the repository and path of the files, or else the one that shares the most
  /// names with them. Planners and reviews both find their source here.
  public static Optional<Membership> find(
      State state, FilesSample files, Predicate<String> isCandidate) {
    List<NameState> names = files.names().stream().map(state.zones()::at).toList();
    List<List<SourceZone>> heads = names.stream().map(state.sources()::over).toList();
    return state.sources().byName().values().stream()
        .map(source -> similarity(source, files, heads))
        .filter(it -> (it.isSameLocation() || it.shared() > 0) && isCandidate.test(it.source()))
        .max(
            Comparator.comparing(Similarity::isSameLocation)
                .thenComparing(Similarity::isMostOfBoth)
                .thenComparing(Similarity::shared))
        .map(it -> new Membership(it.source(), it.isSameLocation() || it.isMostOfBoth()));
  }

  /// @param shared how many names of the sample the source has or had
  private record Similarity(
      String source, boolean isSameLocation, boolean isMostOfBoth, int shared) {}

  /// @param heads for each name of the sample, those that could have it
  private static Similarity similarity(
      Source source, FilesSample files, List<List<SourceZone>> heads) {
    Set<DomainName> former = new HashSet<>(source.files().names());
    former.addAll(source.retired());
    SortedMap<DomainName, Integer> sizes = new TreeMap<>();
    int shared = 0;
    int marked = 0;
    for (int i = 0; i < heads.size(); i++) {
      DomainName owner = files.names().get(i);
      List<SourceZone> own =
          heads.get(i).stream().filter(it -> it.source().equals(source.name())).toList();
      own.forEach(it ->
          sizes.put(it.zone(), it.names().size() - (it.names().containsKey(it.zone()) ? 1 : 0)));
      if (former.contains(owner) || own.stream().anyMatch(it -> it.names().containsKey(owner))) {
        shared++;
      } else if (own.stream().anyMatch(it -> it.marks().containsKey(owner))) {
        marked++;
      }
    }
    // Marks alone show nothing, because those from before an upgrade may be on another team's
    // names.
    shared += shared > 0 ? marked : 0;
    long ofSource =
        sizes.isEmpty()
            ? source.files().total()
            : sizes.values().stream().mapToLong(it -> it).sum();
    long ofBoth = shared == 0 ? 0 : (long) shared * files.total() / heads.size();
    return new Similarity(
        source.name(),
        !files.location().isEmpty() && files.location().equals(source.files().location()),
        2 * ofBoth > Math.max(files.total(), ofSource),
        shared);
  }

  /// Accepting the head itself lets it replace what planners of an earlier release have written.
  public static Transition acceptVersions(
      State state, Command.AcceptVersions command, Change change) {
    Sources sources = state.sources();
    for (Command.ZoneVersion one : command.versions()) {
      Optional<SourceZone> found =
          sources
              .find(command.source(), one.zone())
              .or(() -> placeholder(state, command.source(), one));
      if (found.isEmpty()) {
        return Transition.refused(
            state, new Refusal.NoSuchSource(command.source(), Optional.of(one.zone())));
      }
      Head head = found.get().head();
      sources =
          sources.with(
              found
                  .get()
                  .with(
                      head.with(
                              head.progress()
                                  .mixed(
                                      head.progress().isMixed()
                                          && !one.version().isSameAs(head.version())))
                          .accepting(one.version()),
                      change));
    }
    return Transition.of(
        state.with(sources), new Outcome.VersionsAccepted(command.versions().size()));
  }

  /// A job that goes back to an outdated commit may have zones without a head, and reports no
  /// copies.
  private static Optional<SourceZone> placeholder(
      State state, String source, Command.ZoneVersion accepted) {
    return state.has(Feature.BRANCHES)
            && state.sources().byName().containsKey(source)
            && accepted.version().checkout().isOrdered()
        ? Optional.of(state.sources().findOrPlaceholder(source, accepted.zone()))
        : Optional.empty();
  }

  public static Transition forgetSource(State state, Command.ForgetSource command, Change change) {
    Sources sources = state.sources();
    List<SourceZone> gone =
        sources
            .of(command.source())
            .filter(it -> command.zone().map(it.zone()::equals).orElse(true))
            .toList();
    if (!sources.byName().containsKey(command.source())
        || (command.zone().isPresent() && gone.isEmpty())) {
      return Transition.refused(state, new Refusal.NoSuchSource(command.source(), command.zone()));
    }
    for (SourceZone one : gone) {
      sources = sources.without(one);
    }
    sources = afterLossOfHeads(state, sources, command.source(), change);
    if (command.zone().isEmpty()) {
      SortedMap<String, Sources.Member> members = new TreeMap<>(sources.members());
      members.values().removeIf(it -> it.membership().source().equals(command.source()));
      sources =
          new Sources(
              sources.byName().minus(command.source()),
              SortedTable.copyOf(members),
              sources.byZone());
    }
    return Transition.of(state.with(sources), new Outcome.SourceForgotten(gone.size()));
  }
}
