package dev.holdfast.agents.planner;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.client.BrokenException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.HeadMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import dev.holdfast.source.FilesSample;
import dev.holdfast.source.Membership;
import dev.holdfast.source.Version;
import dev.holdfast.v1.FindSourceRequest;
import dev.holdfast.v1.FindSourceResponse;
import dev.holdfast.v1.GitCommit;
import dev.holdfast.v1.PreviewedFiles;
import dev.holdfast.v1.ReadOptions;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The source of some plan files, as a caller with the role `reader` can find it.
///
/// @param membership empty if the files would begin a new source
/// @param described the files in the terms of a preview; empty if the node has no sources
public record FoundSource(Optional<Membership> membership, List<PreviewedFiles> described) {

  /// @param named the source that the user has named
  /// @param branch the value of `--branch`, or the empty text
  public static FoundSource of(
      HoldfastClient client,
      Optional<String> named,
      String branch,
      DirectoryContents files,
      FilesHistory history,
      ReadOptions read) {
    FilesSample sample =
        FilesSample.of(
            "",
            history.location(),
            files.contents().endpoints().keySet(),
            files.contents().zones());
    FindSourceResponse found;
    try {
      found =
          client
              .sources()
              .find(
                  FindSourceRequest.newBuilder()
                      .setFiles(VersionMessages.message(sample))
                      .setSource(named.orElse(""))
                      .setRead(read)
                      .build());
    } catch (BrokenException failure) {
      if (failure.code() != Status.Code.UNIMPLEMENTED) {
        throw failure;
      }
      return new FoundSource(Optional.empty(), List.of());
    }
    return found.getSource().isEmpty()
        ? new FoundSource(
            Optional.empty(),
            List.of(PreviewedFiles.newBuilder().setSource(named.orElse("")).build()))
        : new FoundSource(
            Optional.of(new Membership(found.getSource(), found.getCertain())),
            described(
                found,
                files,
                new CloneBranches(history, branch, HeadMessages.branch(found.getBranch()))));
  }

  private static List<PreviewedFiles> described(
      FindSourceResponse found, DirectoryContents files, CloneBranches branches) {
    Map<Checkout, Checkout> labels = new HashMap<>();
    FilesDigest digest = FilesDigest.NONE.next(files.contents());
    List<PreviewedFiles.Builder> parts = new ArrayList<>();
    parts.add(PreviewedFiles.newBuilder().setSource(found.getSource()).setDigest(digest.whole()));
    Set<Commit> commits = new LinkedHashSet<>();
    files
        .zones()
        .forEach((name, zone) ->
            zone.checkout()
                .map(it -> labels.computeIfAbsent(it, branches::labelled))
                .ifPresent(checkout -> {
                  if (parts.getLast().getZonesCount() == Limits.NAMES_PER_CALL) {
                    parts.add(PreviewedFiles.newBuilder());
                  }
                  parts
                      .getLast()
                      .addZonesBuilder()
                      .setZone(name.toString())
                      .setVersion(
                          VersionMessages.message(
                              new Version(
                                  digest.of(name).sum(),
                                  checkout,
                                  zone.isEdited(),
                                  files.contents().soaOf(name))));
                  checkout.commit().ifPresent(commits::add);
                }));
    for (Commit own : commits) {
      parts.add(PreviewedFiles.newBuilder());
      for (GitCommit message : found.getHeadCommitsList()) {
        Commit head = VersionMessages.commit(Field.FROM_NODE, message);
        if (!head.equals(own)) {
          parts
              .getLast()
              .addAncestriesBuilder()
              .setOwn(own.id())
              .setHead(head.id())
              .setAncestry(VersionMessages.message(branches.history().ancestry(own, head)));
        }
      }
    }
    return parts.stream().map(PreviewedFiles.Builder::build).toList();
  }
}
