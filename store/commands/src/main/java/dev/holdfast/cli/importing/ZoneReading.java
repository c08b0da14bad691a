package dev.holdfast.cli.importing;

import dev.holdfast.agents.primary.PrimaryException;
import dev.holdfast.agents.primary.PrimaryServer;
import dev.holdfast.dns.namedconf.InvalidNamedConfException;
import dev.holdfast.dns.namedconf.NamedConf;
import dev.holdfast.dns.namedconf.PrimaryZone;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileName;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Zones read from files or from a primary, those above others first, and what is wrong with those
/// that could not be used.
final class ZoneReading {

  private final SortedMap<DomainName, FoundZone> zones = new TreeMap<>();
  private final Set<DomainName> twice = new HashSet<>();
  private final List<String> problems = new ArrayList<>();

  /// Reads `file`, whose names end in `origin` or else in what the file's own name suggests.
  void read(Path file, Optional<DomainName> origin) throws IOException {
    // The errors of a zone file quote its lines, which here could have the secret of a key.
    if (NamedConf.is(file)) {
      problems.add(file + " is a configuration of BIND; import it by itself");
      return;
    }
    try {
      add(new FoundZone(file.toString(), zone(file, origin)));
    } catch (InvalidZoneFileException invalid) {
      problems.add(invalid.getMessage());
    }
  }

  /// Reads a zone of a configuration of BIND.
  ///
  /// @param mayBeRestricted whether the zone is private here, or is meant to become public
  void read(PrimaryZone zone, boolean mayBeRestricted) {
    if (zone.restriction().isPresent() && !mayBeRestricted) {
      problems.add(
          zone.restriction().get()
              + ", but here every client would get its records; list the zone in dns.private_zones first, or add --publish-restricted");
      return;
    }
    try {
      add(new FoundZone(zone.file().toString(), zone.read()));
    } catch (InvalidZoneFileException | InvalidNamedConfException invalid) {
      problems.add(invalid.getMessage());
    }
  }

  /// Takes `zone` from a running primary.
  void read(PrimaryServer primary, DomainName zone) {
    try {
      add(new FoundZone(primary.toString(), primary.transfer(zone).toFile(primary.toString())));
    } catch (InvalidZoneFileException | PrimaryException invalid) {
      problems.add(invalid.getMessage());
    }
  }

  private static ZoneFile zone(Path file, Optional<DomainName> origin) throws IOException {
    if (origin.isPresent()) {
      return ZoneFileReader.read(file, origin.get());
    }
    Optional<DomainName> fallback = ZoneFileName.zone(file);
    return fallback.isPresent()
        ? ZoneFileReader.readWithFallback(file, fallback.get())
        : ZoneFileReader.read(file);
  }

  /// If two files are for one zone, neither is used, because the right one is unknown.
  private void add(FoundZone found) {
    DomainName apex = found.zone().apex();
    FoundZone other = zones.putIfAbsent(apex, found);
    if (other != null) {
      twice.add(apex);
      problems.add(
          "%s and %s are both for zone %s; keep one of them"
              .formatted(other.file(), found.file(), apex));
    }
  }

  Collection<FoundZone> zones() {
    return zones.values().stream().filter(found -> !twice.contains(found.zone().apex())).toList();
  }

  /// One or more lines for each file that cannot be used.
  List<String> problems() {
    return problems;
  }
}
