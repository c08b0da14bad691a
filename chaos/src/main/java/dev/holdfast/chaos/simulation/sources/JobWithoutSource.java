package dev.holdfast.chaos.simulation.sources;

import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.planner.FilesDigest;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.server.planner.PreviewedVersions;
import dev.holdfast.source.Branch;
import dev.holdfast.source.Commit;
import dev.holdfast.source.Version;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.VersionStanding;
import java.util.List;
import java.util.stream.Stream;

/// A stand-in for the check that `holdfast plan submit` makes without `--source`. The command
/// describes its commit, and the server's own preview compares it with the source.
final class JobWithoutSource {

  private JobWithoutSource() {}

  /// Whether the command refuses the file of one zone, from a clean commit of `main`.
  static boolean refuses(State state, Snapshot files, DomainName zone) {
    String source = files.team().source();
    Version version =
        new Version(
            FilesDigest.of(files.directory.contents()).ofZone(zone),
            files.checkout.on(Repository.MAIN),
            false);
    PreviewedFiles.Builder previewed = PreviewedFiles.newBuilder().setSource(source);
    previewed
        .addZonesBuilder()
        .setZone(zone.toString())
        .setVersion(VersionMessages.message(version));
    FilesHistory clone = files.repository.newClone(() -> Repository.MAIN);
    Commit own = files.checkout.commit().orElseThrow();
    for (Commit other : commitsOf(state, source)) {
      previewed
          .addAncestriesBuilder()
          .setOwn(own.id())
          .setHead(other.id())
          .setAncestry(VersionMessages.message(clone.ancestry(own, other)));
    }
    return PreviewedVersions.outdated(state, previewed.build(), _ -> true).stream()
        .anyMatch(
            it -> it.getRejected() || it.getStanding() == VersionStanding.VERSION_STANDING_BEHIND);
  }

  /// The commits of the heads, and the last one of the production branch.
  private static List<Commit> commitsOf(State state, String source) {
    return Stream.concat(
            state
                .sources()
                .of(source)
                .flatMap(it -> it.head().version().checkout().commit().stream()),
            state.sources().byName().get(source).branch().flatMap(Branch::last).stream())
        .distinct()
        .toList();
  }
}
