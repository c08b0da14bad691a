package dev.holdfast.agents.directory;

import dev.holdfast.agents.git.GitRepository;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Checkout;
import dev.holdfast.source.Commit;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The commit or number of plan files that were read once, and their history. It keeps their
/// repository open.
public final class FilesCheckout implements FilesHistory, AutoCloseable {

  /// Decides for a commit that was fetched without a ref, which may be that of any pull request.
  public interface Remote {
    /// @param remote its name in the clone; empty if the clone has none
    boolean isOnBranch(Path clone, Optional<String> remote, Commit commit, String branch);
  }

  private final Remote remote;
  private final CheckoutFinder finder;
  private final CheckoutFinder.Found found;
  private final SortedTable<DomainName, DirectoryContents.Zone> zones;

  private FilesCheckout(
      Remote remote,
      CheckoutFinder finder,
      CheckoutFinder.Found found,
      SortedTable<DomainName, DirectoryContents.Zone> zones) {
    this.remote = remote;
    this.finder = finder;
    this.found = found;
    this.zones = zones;
  }

  /// @param directory after its [PlanDirectory#read()] has succeeded
  public static FilesCheckout of(PlanDirectory directory, Remote remote) throws IOException {
    Map<DomainName, ZoneSnapshot> snapshots = new HashMap<>();
    directory
        .inputs()
        .forEach((zone, files) ->
            snapshots.put(zone, ZoneSnapshot.ofPresent(directory.layout(), files)));
    if (!directory.derivedZones().isEmpty()) {
      snapshots.put(
          ZoneSnapshot.OTHERS,
          ZoneSnapshot.ofOthers(directory.layout(), directory.inputs().keySet()));
    }
    // This comes after the stamps, and shows that they belong to the bytes that were read.
    boolean isUnchanged = directory.hasSameBytes();
    CheckoutFinder finder =
        new CheckoutFinder(directory.source(), Duration.ZERO, InstantSource.system());
    CheckoutFinder.Found found =
        finder.find(directory.layout(), snapshots, Set.of(), Optional.empty());
    SortedTable<DomainName, DirectoryContents.Zone> zones = SortedTable.empty();
    for (DomainName zone : snapshots.keySet()) {
      CheckoutResult checkoutResult =
          isUnchanged ? found.zones().get(zone) : new CheckoutResult.Changing();
      zones =
          zones.plus(
              zone,
              describe(
                  found.isUnordered() ? CheckoutResult.UNORDERED : checkoutResult,
                  directory.source().path()));
    }
    return new FilesCheckout(remote, finder, found, withDerived(zones, directory.derivedZones()));
  }

  private static SortedTable<DomainName, DirectoryContents.Zone> withDerived(
      SortedTable<DomainName, DirectoryContents.Zone> ofFiles, Set<DomainName> derived) {
    if (derived.isEmpty()) {
      return ofFiles;
    }
    SortedTable<DomainName, DirectoryContents.Zone> zones = ofFiles.minus(ZoneSnapshot.OTHERS);
    DirectoryContents.Zone forward =
        DerivedVersions.ofForward(zones, ofFiles.get(ZoneSnapshot.OTHERS));
    for (DomainName zone : derived) {
      zones = zones.plus(zone, DerivedVersions.joined(zones.getOrDefault(zone, forward), forward));
    }
    return zones;
  }

  private static DirectoryContents.Zone describe(CheckoutResult checkoutResult, Path path) {
    return switch (checkoutResult) {
      case CheckoutResult.Known(Checkout checkout, boolean isEdited) ->
          new DirectoryContents.Zone(true, Optional.empty(), Optional.of(checkout), isEdited);
      case CheckoutResult.Changing _ ->
          unknown(path + ": the files changed while they were read; run the command again");
      case CheckoutResult.Unfinished(String reason) -> unknown(reason);
      case CheckoutResult.Unreadable(String reason) -> unknown(reason);
    };
  }

  private static DirectoryContents.Zone unknown(String reason) {
    return new DirectoryContents.Zone(true, Optional.of(reason), Optional.empty(), false);
  }

  /// Each zone has either a checkout or a problem.
  public SortedTable<DomainName, DirectoryContents.Zone> zones() {
    return zones;
  }

  @Override
  public Checkout.Ancestry ancestry(Commit own, Commit head) {
    return finder.repository().ancestry(own.id(), head.id());
  }

  @Override
  public List<String> ancestors(Commit own) {
    return finder.repository().ancestors(own.id());
  }

  @Override
  public String location() {
    return finder.location();
  }

  @Override
  public String checkedOutBranch() {
    return found.hasCommit() && !found.isUnordered() ? finder.repository().checkedOutBranch() : "";
  }

  @Override
  public boolean isOnBranch(Commit own, String branch) {
    GitRepository clone = finder.repository();
    return clone.isOnBranch(own.id(), branch)
        || (clone.isOnFollowedBranch(own.id(), branch)
            && remote.isOnBranch(clone.directory().root(), clone.remote(), own, branch));
  }

  @Override
  public Optional<String> remoteToFetch(String branch) {
    GitRepository clone = finder.repository();
    return clone.hasOnlyOtherBranches(branch)
        ? Optional.of(clone.remote().orElse("URL"))
        : Optional.empty();
  }

  @Override
  public Optional<String> decidingRemote(Commit own, String branch) {
    GitRepository clone = finder.repository();
    return clone.remote().filter(_ -> clone.isOnFollowedBranch(own.id(), branch));
  }

  @Override
  public Optional<Commit> fetched(String branch) {
    return finder.repository().fetched(branch);
  }

  @Override
  public Optional<String> unreadable() {
    return found.unreadable();
  }

  @Override
  public void close() {
    finder.close();
  }
}
