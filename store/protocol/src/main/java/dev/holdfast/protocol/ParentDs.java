package dev.holdfast.protocol;

import dev.holdfast.endpoint.Change;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.Zones;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The DS of a signed zone whose parent is in this store. It follows the zone's CDS, and no plan,
/// import or roll-back of the parent changes it.
public final class ParentDs {

  private ParentDs() {}

  /// The parent of the zone at `apex`, unless it is elsewhere or has delegated a name between them.
  public static Optional<Zone> parent(Zones zones, DomainName apex) {
    return zones
        .zoneAbove(apex)
        .filter(outer -> {
          for (int labels = outer.name().labelCount() + 1; labels < apex.labelCount(); labels++) {
            if (outer.contents(apex.ancestor(labels)).has(RecordType.NS)) {
              return false;
            }
          }
          return true;
        });
  }

  /// `contents` with the DS that the zone below the cut asks for, if `found` is such a cut.
  static RecordSets kept(Zones zones, NameState found, RecordSets contents) {
    if (!contents.has(RecordType.NS) || !follows(zones, found)) {
      return contents;
    }
    DomainName apex = found.owner().plain();
    Signing signing = zones.find(apex).flatMap(Zone::signing).orElseThrow();
    return switch (signing.stage().kind()) {
      case SIGNED -> contents.with(ds(apex, signing));
      case ENDING, STARTING, SHARED -> contents.without(RecordType.DS);
    };
  }

  /// Whether the DS at `found` follows the signing of a zone below it.
  static boolean follows(Zones zones, NameState found) {
    DomainName apex = found.owner().plain();
    Optional<Signing> signing = zones.find(apex).flatMap(Zone::signing);
    if (signing.isEmpty()
        || parent(zones, apex)
            .map(Zone::name)
            .filter(name -> found.zone().map(Zone::name).equals(Optional.of(name)))
            .isEmpty()) {
      return false;
    }
    return switch (signing.get().stage().kind()) {
      case SIGNED, ENDING -> true;
      case STARTING, SHARED -> false;
    };
  }

  private static RecordSet ds(DomainName apex, Signing signing) {
    return RecordSet.of(
        RecordType.DS, signing.policy().keyTtlSeconds(), signing.ksk().active().dnskey().ds(apex));
  }

  /// `made` with the DS of the zone at `apex` written, and its delegation where that is missing. A
  /// parent that is frozen or signed elsewhere stays as it is, and the zone waits for it.
  static Transition write(Transition made, DomainName apex, Change change) {
    Zones zones = made.state().zones();
    Optional<Zone> parent = parent(zones, apex).filter(outer -> !Signatures.areIn(outer));
    if (parent.isEmpty()) {
      return made;
    }
    NameState cut = zones.at(apex.in(parent.get().name()));
    RecordSets delegation =
        cut.contents().isEmpty()
            ? RecordSets.of(zones.contents(apex).find(RecordType.NS).stream().toList())
            : cut.contents();
    RecordSets wanted = kept(zones, cut, delegation);
    if (wanted.equals(delegation)) {
      return made;
    }
    State drawn = made.state().drawingGeneration();
    LiveWriter writer =
        new LiveWriter(
                drawn,
                drawn.lastGeneration(),
                change,
                OverrideUse.of(drawn, List.of()),
                Command.Mode.ATOMIC)
            .by(new Provenances.Writer.Nodes());
    writer.propose(cut, wanted);
    LiveWriter.Result written = writer.conclude();
    if (written.refused()) {
      return made;
    }
    List<Event> events = new ArrayList<>(made.events());
    events.addAll(written.events());
    String step = ((Outcome.KeysChanged) made.outcome()).step();
    String summary = (step.isEmpty() ? "" : step + "; ") + "DS changed in " + parent.get().name();
    return new Transition(written.state(), new Outcome.KeysChanged(summary), events);
  }
}
