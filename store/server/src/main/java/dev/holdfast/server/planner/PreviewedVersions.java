package dev.holdfast.server.planner;

import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.drift.ComparedHead;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Offer;
import dev.holdfast.source.Source;
import dev.holdfast.source.SourceZone;
import dev.holdfast.source.Version;
import dev.holdfast.source.VersionComparison;
import dev.holdfast.v1.ComparedCommits;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.OutdatedZone;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.PreviewedZone;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Compares the versions of previewed files with the heads that the caller may read.
public final class PreviewedVersions {
  /// A contested version is left out, because an edit that is under review has not reached the
  /// planners yet.
  private static final Set<VersionComparison> OUTDATED =
      Set.of(
          VersionComparison.BEHIND, VersionComparison.DIVERGED, VersionComparison.NOT_COMPARABLE);

  private PreviewedVersions() {}

  static boolean isVisible(SourceZone stored, Predicate<DomainName> isReadable) {
    return isReadable.test(stored.zone()) || stored.names().keySet().stream().anyMatch(isReadable);
  }

  static List<GitCommit> headCommits(State state, String source, Predicate<DomainName> isReadable) {
    List<Checkout> heads =
        state
            .sources()
            .of(source)
            .filter(it -> isVisible(it, isReadable))
            .map(it -> it.head().version().checkout())
            .toList();
    Optional<Commit> last =
        Optional.ofNullable(state.sources().byName().get(source))
            .filter(_ -> !heads.isEmpty())
            .flatMap(PreviewedVersions::lastCommit);
    return Stream.concat(last.stream(), heads.stream().flatMap(it -> it.commit().stream()))
        .distinct()
        .limit(Limits.NAMES_PER_CALL)
        .map(it -> VersionMessages.message(Checkout.of(it)).getCommit())
        .toList();
  }

  private static Optional<Commit> lastCommit(Source source) {
    return source.branch().flatMap(Branch::last);
  }

  public static List<OutdatedZone> outdated(
      State state, PreviewedFiles files, Predicate<DomainName> isReadable) {
    Map<List<String>, Checkout.Ancestry> ancestries = new HashMap<>();
    for (ComparedCommits one : files.getAncestriesList()) {
      ancestries.put(
          List.of(one.getOwn(), one.getHead()),
          VersionMessages.ancestry(Field.of("files.ancestries"), one.getAncestry()));
    }
    Field field = Field.of("files.zones");
    Optional<Source> source = Optional.ofNullable(state.sources().byName().get(files.getSource()));
    Set<DomainName> seen = new HashSet<>();
    List<OutdatedZone> outdated = new ArrayList<>();
    for (PreviewedZone one : files.getZonesList()) {
      DomainName zone = Names.read(field.child("zone"), one.getZone());
      if (!seen.add(zone)) {
        throw field.invalid("names %s twice".formatted(zone));
      }
      Version own = VersionMessages.version(field.child("version"), one.getVersion());
      SourceZone stored = state.sources().findOrPlaceholder(files.getSource(), zone);
      if (source.isPresent() && isVisible(stored, isReadable)) {
        compare(state, source.get(), stored, own, ancestries).ifPresent(outdated::add);
      }
    }
    return outdated;
  }

  /// Judges the version as that of a job.
  private static Optional<OutdatedZone> compare(
      State state,
      Source source,
      SourceZone stored,
      Version own,
      Map<List<String>, Checkout.Ancestry> ancestries) {
    Version head = stored.head().version();
    Optional<Commit> last = lastCommit(source);
    Function<Optional<Commit>, Checkout.Ancestry> ancestry =
        other ->
            ancestries.getOrDefault(
                List.of(id(own.checkout().commit()), id(other)), Checkout.Ancestry.UNKNOWN);
    Offer.OfZone offered =
        new Offer.OfZone(
            stored.zone(),
            own.digest(),
            own.isEdited(),
            ancestry.apply(head.checkout().commit()),
            false,
            Optional.empty(),
            own.soa());
    Offer offer =
        new Offer(source.name(), "", state.revision(), own.checkout(), List.of(), List.of(offered))
            .with(
                new Offer.BranchCheck(
                    last.map(Commit::key).orElse(""), ancestry.apply(last), false, false));
    // As in every preview, the writer is taken to have all roles.
    VersionComparison standing = VersionOrder.judge(state, "", offer, offered);
    if (!OUTDATED.contains(standing)) {
      return Optional.empty();
    }
    if (standing == VersionComparison.DIVERGED && precedesLastCommit(own.checkout(), source)) {
      standing = VersionComparison.BEHIND;
    }
    OutdatedZone.Builder message =
        OutdatedZone.newBuilder()
            .setZone(stored.zone().toString())
            .setStanding(HeadMessages.message(standing))
            .setOwn(VersionMessages.message(own))
            .setRejected(source.rejected().contains(own.checkout().key()));
    if (!stored.head().isPlaceholder()) {
      message.setHead(
          VersionMessages.message(ComparedHead.of(state, stored, own.checkout()).orElse(head)));
    }
    return Optional.of(message.build());
  }

  /// Planners with shallow clones send no ancestors, and the clone of a repeated job lacks the
  /// later commits. Only the times then show that a commit of the production branch is an old one.
  private static boolean precedesLastCommit(Checkout own, Source source) {
    return source
        .branch()
        .filter(it -> it.name().equals(own.branch()))
        .flatMap(Branch::last)
        .flatMap(last -> own.commit().filter(it -> it.time().isBefore(last.time())))
        .isPresent();
  }

  private static String id(Optional<Commit> commit) {
    return commit.map(Commit::id).orElse("");
  }
}
