package dev.holdfast.cli.importing;

import dev.holdfast.cli.console.CommandException;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.client.RefusedException;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.ImportZoneResponse;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.Refusal;
import dev.holdfast.v1.ResponseHeader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Imports a zone that may be there already: compares first, and sends only the names that differ,
/// so that the others keep their generations.
record ZoneUpdate(ZoneImport load, ImportOptions options, KnownZones known) {

  private static final String OUTSIDE = "outside-zone";

  /// @param what the change is called in the record, unless a reason is given
  ZoneResult run(FoundZone found, String what) {
    if (options.dryRun()) {
      return dryRun(found, what);
    }
    return options.freeze()
        ? ImportFreeze.ofImport(client(), found.zone().apex().toString())
            .around(() -> importZone(found, what))
        : importZone(found, what);
  }

  private ZoneResult dryRun(FoundZone found, String what) {
    Difference difference = compare(found, true);
    if (!difference.isAny(options.replace())) {
      return new ZoneResult.Shown(found, difference, Optional.empty(), Optional.empty());
    }
    boolean unfreezes =
        options.freeze()
            && ImportFreeze.ofImport(client(), found.zone().apex().toString()).isFrozen();
    try {
      List<DomainName> deleted = options.replace() ? deleted(difference) : List.of();
      Optional<String> untried =
          load.preview(found.zone(), what, unsent(found, difference, Set.of()), deleted, unfreezes);
      if (untried.isPresent() && options.warnings().isAsked()) {
        throw CommandException.refused(
            "--fail-on-warnings refuses a zone that the store cannot review: " + untried.get());
      }
      return new ZoneResult.Shown(found, difference, Optional.empty(), untried);
    } catch (RefusedException | CommandException refused) {
      return new ZoneResult.Shown(found, difference, Optional.of(refused), Optional.empty());
    }
  }

  /// The names of the file that the import leaves out.
  private static Set<DomainName> unsent(
      FoundZone found, Difference difference, Set<DomainName> elsewhere) {
    Set<DomainName> unsent = new HashSet<>(elsewhere);
    if (!difference.isNew() && !found.zone().hasSignatures()) {
      found.zone().endpoints().keySet().stream()
          .filter(name -> !difference.changed().contains(name))
          .forEach(unsent::add);
    }
    return unsent;
  }

  /// The names that `--replace` deletes.
  private List<DomainName> deleted(Difference difference) {
    difference.missing().forEach(this::requireUnchanged);
    return difference.missing().stream().map(LiveEndpoint::getName).map(DomainName::of).toList();
  }

  private ZoneResult importZone(FoundZone found, String what) {
    Set<DomainName> elsewhere = new HashSet<>();
    while (true) {
      try {
        return run(found, what, elsewhere);
      } catch (RefusedException refused) {
        // Names at which this store has a zone of its own: its apex, and glue below it.
        if (!elsewhere.addAll(outside(refused))) {
          throw refused;
        }
      }
    }
  }

  private HoldfastClient client() {
    return load.client();
  }

  private Difference compare(FoundZone found, boolean detailed) {
    return known.mayHave(found.zone().apex().toString())
        ? Difference.of(client(), found.zone(), detailed)
        : Difference.ofNew(found.zone());
  }

  private ZoneResult run(FoundZone found, String what, Set<DomainName> elsewhere) {
    Difference whole = compare(found, false);
    Difference before = whole.without(elsewhere);
    Set<DomainName> leftOut = new HashSet<>(elsewhere);
    leftOut.retainAll(whole.changed());
    if (!before.isAny(options.replace())) {
      ImportZoneResponse asIs =
          ImportZoneResponse.newBuilder()
              .setHeader(ResponseHeader.newBuilder().setRevision(before.revision()))
              .setZone(before.live().orElseThrow())
              .build();
      return new ZoneResult.Live(found, before, asIs, false, leftOut);
    }
    if (options.replace() && !before.missing().isEmpty()) {
      return replace(found, what, elsewhere, leftOut);
    }
    ImportZoneResponse response =
        load.run(found.zone(), what, 0, unsent(found, before, elsewhere), List.of());
    return new ZoneResult.Live(found, before, response, false, leftOut);
  }

  /// Deletes the names that are not in the file. The generation is reserved before the zone is
  /// read, so that a name that another client changes afterwards has a greater one and is not
  /// overwritten.
  private ZoneResult replace(
      FoundZone found, String what, Set<DomainName> elsewhere, Set<DomainName> leftOut) {
    long generation = client().plans().open(load.reason(what));
    boolean sent = false;
    try {
      Difference before = Difference.of(client(), found.zone(), false).without(elsewhere);
      List<DomainName> deleted = deleted(before);
      sent = true;
      ImportZoneResponse response =
          load.run(found.zone(), what, generation, unsent(found, before, elsewhere), deleted);
      return new ZoneResult.Live(found, before, response, true, leftOut);
    } catch (RefusedException refused) {
      // This refusal comes before the store touches the plan.
      sent &= !refused.names("fail-on-warnings");
      if (refused.names("stale-generation")) {
        throw CommandException.refused(
            "%s was changed by another client during its import. Nothing was imported; run the command again."
                .formatted(refused.refusals().getFirst().getSubject()));
      }
      throw refused;
    } finally {
      if (!sent) {
        load.abandon(generation);
      }
    }
  }

  private void requireUnchanged(LiveEndpoint endpoint) {
    options
        .unchangedSince()
        .ifPresent(revision -> {
          if (endpoint.getRevision() > revision) {
            throw CommandException.refused(
                "%s would be deleted, but was changed at revision %d, after revision %d. Nothing was changed; check it with --dry-run."
                    .formatted(endpoint.getName(), endpoint.getRevision(), revision));
          }
        });
  }

  private static Set<DomainName> outside(RefusedException refused) {
    return refused.refusals().stream().allMatch(refusal -> refusal.getRule().equals(OUTSIDE))
        ? refused.refusals().stream()
            .map(Refusal::getSubject)
            .map(DomainName::of)
            .collect(Collectors.toSet())
        : Set.of();
  }
}
