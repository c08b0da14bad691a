package dev.holdfast.agents.folder;

import dev.holdfast.agents.planfile.PlanFolder;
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
  private final CheckoutFinder finder;
  private final SortedTable<DomainName, FolderContents.Zone> zones;

  private FilesCheckout(CheckoutFinder finder, SortedTable<DomainName, FolderContents.Zone> zones) {
    this.finder = finder;
    this.zones = zones;
  }

  /// @param folder after its [PlanFolder#read()] has succeeded
  public static FilesCheckout of(PlanFolder folder) throws IOException {
    Map<DomainName, ZoneSnapshot> readings = new HashMap<>();
    folder
        .inputs()
        .forEach((zone, files) -> readings.put(zone, ZoneSnapshot.ofPresent(folder.layout(), files)));
    // This comes after the stamps, and shows that they belong to the bytes that were read.
    boolean isUnchanged = folder.hasSameBytes();
    CheckoutFinder finder =
        new CheckoutFinder(folder.source(), Duration.ZERO, InstantSource.system());
    CheckoutFinder.Found found = finder.find(folder.layout(), readings, Set.of(), Optional.empty());
    SortedTable<DomainName, FolderContents.Zone> zones = SortedTable.empty();
    for (DomainName zone : readings.keySet()) {
      CheckoutResult finding = isUnchanged ? found.zones().get(zone) : new CheckoutResult.Changing();
      zones =
          zones.plus(
              zone,
              describe(found.isUnordered() ? CheckoutResult.UNORDERED : finding, folder.source().path()));
    }
    return new FilesCheckout(finder, zones);
  }

  private static FolderContents.Zone describe(CheckoutResult finding, Path path) {
    return switch (finding) {
      case CheckoutResult.Known(Checkout checkout, boolean isEdited) ->
          new FolderContents.Zone(true, Optional.empty(), Optional.of(checkout), isEdited);
      case CheckoutResult.Changing _ ->
          unknown(path + ": the files changed while they were read; run the command again");
      case CheckoutResult.Unfinished(String reason) -> unknown(reason);
      case CheckoutResult.Unreadable(String reason) -> unknown(reason);
    };
  }

  private static FolderContents.Zone unknown(String reason) {
    return new FolderContents.Zone(true, Optional.of(reason), Optional.empty(), false);
  }

  /// Each zone has either a checkout or a problem.
  public SortedTable<DomainName, FolderContents.Zone> zones() {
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
  public void close() {
    finder.close();
  }
}
