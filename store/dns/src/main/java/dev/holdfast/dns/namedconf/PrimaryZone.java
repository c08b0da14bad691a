package dev.holdfast.dns.namedconf;

import dev.holdfast.dns.zonefile.BindJournal;
import dev.holdfast.dns.zonefile.FilePosition;
import dev.holdfast.dns.zonefile.InvalidZoneFileException;
import dev.holdfast.dns.zonefile.Problem;
import dev.holdfast.dns.zonefile.ZoneFile;
import dev.holdfast.dns.zonefile.ZoneFileReader;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// A zone that BIND loads from a file.
public final class PrimaryZone {

  private final DomainName name;
  private final FilePosition position;
  private final Path named;
  private final Optional<Path> journal;
  private final Optional<Statement> restriction;
  private final BindTree tree;

  /// @param named the zone's file on BIND's machine
  /// @param journal on BIND's machine, if the configuration names one
  /// @param restriction the option that keeps the public from the zone
  PrimaryZone(
      DomainName name,
      FilePosition position,
      Path named,
      Optional<Path> journal,
      Optional<Statement> restriction,
      BindTree tree) {
    this.name = name;
    this.position = position;
    this.named = named;
    this.journal = journal;
    this.restriction = restriction;
    this.tree = tree;
  }

  public DomainName name() {
    return name;
  }

  Path named() {
    return named;
  }

  public Path file() {
    return tree.located(named);
  }

  /// The option that keeps the public from the zone, with its place; empty if BIND answers every
  /// client.
  public Optional<Problem> restriction() {
    return restriction.map(option ->
        new Problem(
            option.position(), "BIND restricts zone %s by %s".formatted(name, option.keyword())));
  }

  /// @throws InvalidZoneFileException if a line of the file is bad
  /// @throws InvalidNamedConfException if the file cannot be read, or is not that of this zone
  public ZoneFile read() {
    Path file = file();
    if (!Files.isRegularFile(file)) {
      throw invalid(BindTree.missing(file));
    }
    try {
      ZoneFile zone =
          ZoneFileReader.readConfigured(
              withoutSecrets(file),
              name,
              included -> withoutSecrets(tree.located(tree.named(included))),
              journal.map(tree::located).orElse(BindJournal.of(file)));
      if (!zone.apex().equals(name)) {
        throw invalid("%s has the SOA of zone %s".formatted(file, zone.apex()));
      }
      return zone;
    } catch (InvalidRecordException noZoneFile) {
      throw invalid(noZoneFile.getMessage());
    } catch (IOException unreadable) {
      throw invalid(BindTree.unreadable(file, unreadable));
    }
  }

  /// The errors of a zone file quote its lines.
  private static Path withoutSecrets(Path file) {
    if (NamedConf.mayHaveSecrets(file)) {
      throw new InvalidRecordException(file + " has a key or BIND's configuration, and no records");
    }
    return file;
  }

  private InvalidNamedConfException invalid(String reason) {
    return new InvalidNamedConfException(position, "zone %s: %s".formatted(name, reason));
  }
}
