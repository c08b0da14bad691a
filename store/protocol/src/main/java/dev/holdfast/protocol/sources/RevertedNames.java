package dev.holdfast.protocol.sources;

import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.ReachableAddresses;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.selection.AliasResolver;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.write.NameReferences;
import dev.holdfast.protocol.write.NewNames;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.SourceZone;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Reference;
import dev.holdfast.zone.Zones;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Finds the orphans that a revert takes back. The store deletes these names as a rollback would:
/// at once, and without a permission to retire names. `Reverts.tla` specifies the rule.
///
/// For example, `*` answers for `shop`. A commit gives `shop` a wrong address of its own, and the
/// next commit reverts that. As an ordinary orphan, `shop` would keep the wrong address for the
/// delay of retirement, or for good in a zone without the permission.
///
/// That delay protects against files that lose a name by accident. So a name goes without it only
/// if the deletion restores what its clients got less than an hour ago:
///
/// 1. A plan of this source has created the name within the last hour.
/// 2. Nobody has changed the name since. A failover is no change.
/// 3. A wildcard gives the name an address afterwards. That wildcard is older than the name, and
///    has not left the files itself. Otherwise a new zone's file that is cut off after its first
///    entry, which is often the wildcard, would lose all other names at once.
/// 4. No live record points to the name. An MX record would otherwise send mail to the wildcard.
record RevertedNames(State state, SourceZone stored) {

  private static final Duration MAX_AGE = Duration.ofHours(1);

  /// The names that can go together. A name that stays may hide the wildcard from another one, so
  /// the deletion is tried until it works for all names that are left.
  ///
  /// @param orphans the marked names that are in no files
  Set<DomainName> among(List<NameState> orphans) {
    Set<DomainName> names = new TreeSet<>();
    if (state.has(Feature.REVERTED_NAMES)) {
      orphans.stream().filter(this::isNew).map(NameState::owner).forEach(names::add);
    }
    // A freeze only postpones the deletion.
    State unfrozen = state.with(Freezes.NONE);
    Change trial = new Change("", "", state.clock(), state.revision() + 1);
    while (!names.isEmpty()) {
      LiveWriter.Result written = OrphanScan.write(unfrozen, new Writer.Revert(), names, trial);
      int tried = names.size();
      if (written.refused()) {
        written.refusals().forEach(refusal -> refusal.endpoint().ifPresent(names::remove));
        if (names.size() == tried) {
          return Set.of();
        }
      } else {
        Zones after = written.state().zones();
        if (!names.removeIf(owner -> !fallsToWildcard(owner, after) || isTarget(owner, after))) {
          break;
        }
      }
    }
    return names;
  }

  private boolean isNew(NameState name) {
    Change last = name.endpoint().orElseThrow().lastEdit().change();
    return last.at().plus(MAX_AGE).isAfter(state.clock())
        && !name.owner().isOuterSide()
        && name.provenance() instanceof Provenance.Planned
        && isOfSource(last)
        && NewNames.isAdded(name, last.generation())
        && !stored.marks().get(name.owner()).isDisputed();
  }

  /// The store forgets the oldest cleaned plans. Their names are retired like any other.
  private boolean isOfSource(Change edit) {
    return state
        .plans()
        .find(edit.generation())
        .flatMap(plan -> plan.origin().sourceFiles())
        .filter(files -> files.source().equals(stored.source()))
        .isPresent();
  }

  private boolean fallsToWildcard(DomainName owner, Zones after) {
    Change creation = state.zones().at(owner).endpoint().orElseThrow().lastEdit().change();
    return AliasResolver.answering(after, owner)
        .filter(wildcard -> hasAddress(after, wildcard))
        .filter(wildcard -> existedBefore(wildcard.endpoint().orElseThrow(), creation))
        .filter(wildcard -> !hasLeftFiles(wildcard))
        .isPresent();
  }

  private boolean isTarget(DomainName owner, Zones after) {
    return state.has(Feature.SPARED_TARGETS)
        && NameReferences.to(state.zones().at(owner), after, Reference.Kind.DEPENDENT)
            .findAny()
            .isPresent();
  }

  private static boolean hasAddress(Zones zones, NameState name) {
    ReachableAddresses reached = AliasResolver.of(zones, name.contents());
    return reached.size() > 0 || reached.outside();
  }

  /// A plan goes live in slices, so its own edit of the wildcard may have an earlier revision.
  private static boolean existedBefore(Endpoint wildcard, Change creation) {
    return Stream.concat(Stream.of(wildcard.live()), wildcard.history().stream())
        .filter(it -> !it.change().isRefresh())
        .filter(it -> it.change().revision() < creation.revision())
        .filter(it -> it.change().generation() != creation.generation())
        .findFirst()
        .filter(it -> !it.wanted().isEmpty())
        .isPresent();
  }

  private boolean hasLeftFiles(NameState name) {
    return !state.sources().have(name)
        && state.sources().over(name).stream().anyMatch(it -> it.hasOrHad(name.owner()));
  }
}
