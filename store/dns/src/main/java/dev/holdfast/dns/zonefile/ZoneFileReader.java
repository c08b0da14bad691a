package dev.holdfast.dns.zonefile;

import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// Reads zone files. A file is always read to its end, so that all its problems are reported
/// together; it is used whole or not at all.
public final class ZoneFileReader {

  private record Planned(
      DomainName zone, BiConsumer<DomainName, FilePosition> positions, AtomicBoolean hasSoa) {}

  /// @param hasSoa false if the SOA of `zone` only stands in for one that the file lacks
  public record PlanFile(ZoneFile zone, boolean hasSoa) {}

  private ZoneFileReader() {}

  /// Reads the zone in `file`, which must use `$ORIGIN` or absolute names.
  ///
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile read(Path file) throws IOException {
    return read(file, new Origin.Unknown(), Optional.empty(), _ -> {});
  }

  /// Reads the zone in `file`, with `origin` as the initial origin.
  ///
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile read(Path file, DomainName origin) throws IOException {
    return read(file, new Origin.Known(origin), Optional.empty(), _ -> {});
  }

  /// Reads the zone in `file`, with `fallback` as the origin until `$ORIGIN` or the owner of the
  /// SOA gives another.
  ///
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile readWithFallback(Path file, DomainName fallback) throws IOException {
    return read(file, new Origin.Assumed(new Origin.Known(fallback)), Optional.empty(), _ -> {});
  }

  /// Like [#read(Path, DomainName)], but as a server with a configuration does.
  ///
  /// @param included finds the file that `$INCLUDE` names, or throws [InvalidRecordException]
  /// @param journal where the server keeps the zone's dynamic updates
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile readConfigured(
      Path file, DomainName zone, Function<String, Path> included, Path journal)
      throws IOException {
    Includes includes = new Includes.Configured(included, List.of(file.toRealPath()));
    return read(file, new Origin.Known(zone), Optional.empty(), includes, journal);
  }

  /// Like [#read(Path, DomainName)], but for a plan of `zone`. The file needs no SOA.
  ///
  /// @param included receives each file that `$INCLUDE` reads
  /// @param positions receives the file and line of each name
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static PlanFile readPlan(
      Path file,
      DomainName zone,
      Consumer<Path> included,
      BiConsumer<DomainName, FilePosition> positions)
      throws IOException {
    AtomicBoolean hasSoa = new AtomicBoolean();
    Planned planned = new Planned(zone, positions, hasSoa);
    ZoneFile read = read(file, new Origin.Known(zone), Optional.of(planned), included);
    return new PlanFile(read, hasSoa.get());
  }

  /// Reads the zone in `in`, which messages call `name`. A stream cannot include files.
  ///
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile read(InputStream in, String name, DomainName origin) throws IOException {
    return readUpload(in, name, Optional.of(origin), Long.MAX_VALUE);
  }

  /// Reads a zone that a client has sent to a node. It cannot include files, and a few `$GENERATE`
  /// lines cannot fill the node's heap.
  ///
  /// @param origin empty if the file, or else its name, must give it
  /// @param maxGeneratedCharacters how much text `$GENERATE` may make
  /// @throws InvalidZoneFileException if a line of it is bad
  /// @throws IOException if it cannot be read
  public static ZoneFile readUpload(
      InputStream in, String name, Optional<DomainName> origin, long maxGeneratedCharacters)
      throws IOException {
    Origin first =
        origin
            .<Origin>map(Origin.Known::new)
            .or(() -> ZoneFileName.zone(name).map(Origin.Known::new).map(Origin.Assumed::new))
            .orElseGet(Origin.Unknown::new);
    return read(in, name, first, Optional.empty(), new Includes.Nowhere(), maxGeneratedCharacters);
  }

  private static ZoneFile read(
      Path file, Origin origin, Optional<Planned> planned, Consumer<Path> included)
      throws IOException {
    Includes includes = new Includes.Reported(Includes.beside(file), included);
    return read(file, origin, planned, includes, BindJournal.of(file));
  }

  private static ZoneFile read(
      Path file, Origin origin, Optional<Planned> planned, Includes includes, Path journal)
      throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      ZoneFile zone = read(in, file.toString(), origin, planned, includes, Long.MAX_VALUE);
      boolean hasSerial = planned.map(it -> it.hasSoa().get()).orElse(true);
      return hasSerial ? BindJournal.remarked(zone, file, journal) : zone;
    }
  }

  /// @param planned the zone whose SOA the file may lack
  private static ZoneFile read(
      InputStream in,
      String name,
      Origin origin,
      Optional<Planned> planned,
      Includes includes,
      long maxGeneratedCharacters)
      throws IOException {
    Problems problems = new Problems();
    Remarks remarks = new Remarks();
    try {
      ZoneCollector zone =
          new ZoneCollector(origin.wanted(), maxGeneratedCharacters, problems, remarks);
      ReadingContext reading = new ReadingContext(zone, new Ttls(), problems, remarks);
      new EntryInterpreter(name, origin, Optional.empty(), includes, reading)
          .readAll(characters(in));
      planned.ifPresent(plan -> {
        plan.hasSoa().set(zone.hasSoa());
        zone.assumeSoa(new FilePosition(name, 1), plan.zone());
        zone.positions(plan.positions());
      });
      return zone.finish(name).orElseThrow(() -> problems.toException(name));
    } catch (InvalidRecordException noText) {
      problems.add(new FilePosition(name, 1), noText.getMessage());
      throw problems.toException(name);
    } catch (OutOfHeapException | OutOfMemoryError _) {
      problems.add(new FilePosition(name, 1), OutOfHeapException.reason());
      throw problems.toException(name);
    }
  }

  /// @throws InvalidRecordException if the file is not text
  static Reader characters(InputStream in) throws IOException {
    return new FileText(new HeapWatch(in));
  }
}
