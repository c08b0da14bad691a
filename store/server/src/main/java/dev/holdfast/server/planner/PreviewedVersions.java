package dev.holdfast.server.planner;

import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.sources.VersionOrder;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Offer;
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
import java.util.function.Predicate;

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
    return state
        .sources()
        .of(source)
        .filter(it -> isVisible(it, isReadable))
        .map(it -> it.head().version().checkout())
        .filter(it -> it.commit().isPresent())
        .distinct()
        .limit(Limits.NAMES_PER_CALL)
        .map(it -> VersionMessages.message(it).getCommit())
        .toList();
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
    Set<DomainName> seen = new HashSet<>();
    List<OutdatedZone> outdated = new ArrayList<>();
    for (PreviewedZone one : files.getZonesList()) {
      DomainName zone = Names.read(field.child("zone"), one.getZone());
      if (!seen.add(zone)) {
        throw field.invalid("names %s twice".formatted(zone));
      }
      Version own = VersionMessages.version(field.child("version"), one.getVersion());
      Optional<Version> head =
          state
              .sources()
              .find(files.getSource(), zone)
              .filter(it -> isVisible(it, isReadable))
              .map(it -> it.head().version());
      if (head.isEmpty()) {
        continue;
      }
      Offer.OfZone offered =
          new Offer.OfZone(
              zone,
              own.digest(),
              own.isEdited(),
              ancestries.getOrDefault(List.of(id(own), id(head.get())), Checkout.Ancestry.UNKNOWN),
              false,
              Optional.empty());
      // As in every preview, the writer is taken to have all roles.
      VersionComparison standing =
          VersionOrder.judge(
              state,
              "",
              new Offer(
                  files.getSource(),
                  "",
                  state.revision(),
                  own.checkout(),
                  List.of(),
                  List.of(offered)),
              offered);
      if (OUTDATED.contains(standing)) {
        outdated.add(
            OutdatedZone.newBuilder()
                .setZone(zone.toString())
                .setStanding(HeadMessages.message(standing))
                .setOwn(VersionMessages.message(own))
                .setHead(VersionMessages.message(head.get()))
                .build());
      }
    }
    return outdated;
  }

  private static String id(Version version) {
    return version.checkout().commit().map(Commit::id).orElse("");
  }
}
