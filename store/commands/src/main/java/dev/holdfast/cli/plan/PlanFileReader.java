package dev.holdfast.cli.plan;

import dev.holdfast.agents.directory.DirectoryContents;
import dev.holdfast.agents.directory.FilesCheckout;
import dev.holdfast.agents.directory.FilesHistory;
import dev.holdfast.agents.git.UnreadableRepositoryException;
import dev.holdfast.agents.planfile.PlanDirectory;
import dev.holdfast.agents.planfile.contents.Delegation;
import dev.holdfast.agents.planfile.contents.PlannedContents;
import dev.holdfast.agents.planfile.layout.PlanSource;
import dev.holdfast.agents.planner.CloneBranches;
import dev.holdfast.agents.planner.FoundSource;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.NotPermittedException;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ReadOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// Returns the plan files as they are at each call. It parses them again only if they have changed.
final class PlanFileReader implements Supplier<PlannedContents> {

  static final String UNCHECKED = "Whether the files are the newest was not checked: ";

  private final HoldfastClient client;
  private final PlanSource source;
  private final RemoteBranches remote;

  private Optional<Set<DomainName>> zones = Optional.empty();

  private Optional<PlanDirectory> directory = Optional.empty();
  private PlannedContents contents = PlannedContents.NONE;

  PlanFileReader(HoldfastClient client, PlanSource source, Consumer<String> warnings) {
    this.client = client;
    this.remote = new RemoteBranches(RemoteBranches.TIMEOUT, warnings);
    this.source = source;
  }

  @Override
  public PlannedContents get() {
    try {
      return read();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  PlannedContents read() throws IOException {
    if (directory.isEmpty() || !directory.get().isUnchanged()) {
      PlanDirectory next = PlanDirectory.of(source);
      contents = besideZones(next.read());
      directory = Optional.of(next);
    }
    return contents;
  }

  /// Whether the store listed this zone when the files were first read.
  boolean hasListed(DomainName zone) {
    return zones.orElseThrow().contains(zone);
  }

  /// The commit or number of the files that were read last. The caller closes it.
  FilesCheckout checkout() throws IOException {
    return FilesCheckout.of(directory.orElseThrow(), remote);
  }

  /// Whether the user has named all files, and not those of one zone.
  boolean isWhole() {
    var layout = directory.orElseThrow().layout();
    return layout.isConfigured()
        || (Files.isDirectory(source.path()) && !layout.isNamedAsSplitZone(source.path()));
  }

  /// The source of the files that were read last. An unreadable repository only causes a warning,
  /// because the caller does not depend on the order of the files.
  FoundSource findSource(
      Optional<String> named, String branch, ReadOptions read, Consumer<String> warnings)
      throws IOException {

    try (FilesCheckout checkout = checkout()) {
      FoundSource found =
          FoundSource.of(
              client,
              named,
              branch,
              new DirectoryContents(contents, checkout.zones(), Optional.empty()),
              checkout,
              read);
      problem(checkout)
          .or(checkout::unreadable)
          .filter(_ -> found.membership().isPresent())
          .ifPresent(it -> warnings.accept(UNCHECKED + it));
      return found;
    } catch (UnreadableRepositoryException unreadable) {
      warnings.accept(UNCHECKED + unreadable.getMessage());
      return FoundSource.of(
          client,
          named,
          branch,
          new DirectoryContents(contents, SortedTable.empty(), Optional.empty()),
          FilesHistory.NONE,
          read);
    }
  }

  /// Ends the command unless the files that were read last are a clean commit of the branch.
  void requireBranch(String branch) throws IOException {
    try (FilesCheckout checkout = checkout()) {
      Optional<String> objection =
          new CloneBranches(checkout, branch, Optional.empty())
              .firstObjection(checkout.zones().values());
      if (objection.isPresent()) {
        throw CommandException.refused(objection.get() + ".\nNo plan was submitted.");
      }
    } catch (UnreadableRepositoryException unreadable) {
      throw new CommandException(ExitCode.REFUSED, unreadable.getMessage(), unreadable);
    }
  }

  static Optional<String> problem(FilesCheckout checkout) {
    return checkout.zones().values().stream().flatMap(it -> it.problem().stream()).findFirst();
  }

  /// Moves the names that lie within other zones of the store to their side of the cut. A caller
  /// that may not list the zones gets this only at the delegations of its files.
  private PlannedContents besideZones(PlannedContents files) {
    zones = zones.or(() -> Optional.of(listZones()));
    return Delegation.besideZones(files, zones.orElseThrow());
  }

  private Set<DomainName> listZones() {
    try {
      return client
          .zones()
          .list(ReadOptions.getDefaultInstance())
          .map(zone -> DomainName.of(zone.getName()))
          .collect(Collectors.toSet());
    } catch (NotPermittedException _) {
      return Set.of();
    }
  }
}
