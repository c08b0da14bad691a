package dev.holdfast.protocol.zones;

import dev.holdfast.endpoint.Change;
import dev.holdfast.protocol.core.LiveWriter;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Transition;
import dev.holdfast.protocol.write.KnownDs;
import dev.holdfast.protocol.write.OverrideUse;
import dev.holdfast.protocol.write.ParentDs;
import dev.holdfast.protocol.write.WriteRuleList;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.Rdata;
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
import java.util.function.BiFunction;

/// Writes the [ParentDs] of a zone in the step that changes the keys of that zone.
final class ParentDsWrites {

  private ParentDsWrites() {}

  /// `made` with the DS of the zone at `apex` written, and its delegation where that is missing. A
  /// parent that is frozen or signed elsewhere stays as it is, and the zone waits for it.
  static Transition write(Transition made, DomainName apex, Change change) {
    return write(
        made,
        apex,
        change,
        (cut, delegation) -> ParentDs.kept(made.state().zones(), cut, delegation));
  }

  /// `made`, which has unsigned the zone at `apex`, without the DS records of the keys of `ended`.
  /// Those of the next signer stay.
  static Transition withoutOwn(Transition made, DomainName apex, Signing ended, Change change) {
    List<Rdata> others =
        KnownDs.held(made.state().zones(), apex).stream()
            .filter(ds ->
                ended.keys().stream().noneMatch(key -> key.dnskey().isTrusted(apex, List.of(ds))))
            .toList();
    return write(
        made,
        apex,
        change,
        (_, delegation) ->
            delegation
                .find(RecordType.DS)
                .filter(_ -> !others.isEmpty())
                .map(set -> delegation.with(new RecordSet(RecordType.DS, set.ttlSeconds(), others)))
                .orElseGet(() -> delegation.without(RecordType.DS)));
  }

  private static Transition write(
      Transition made,
      DomainName apex,
      Change change,
      BiFunction<NameState, RecordSets, RecordSets> withDs) {
    Zones zones = made.state().zones();
    Optional<Zone> parent = ParentDs.parent(zones, apex).filter(outer -> !Signatures.areIn(outer));
    if (parent.isEmpty()) {
      return made;
    }
    NameState cut = zones.at(apex.in(parent.get().name()));
    RecordSets delegation =
        cut.contents().isEmpty()
            ? RecordSets.of(zones.contents(apex).find(RecordType.NS).stream().toList())
            : cut.contents();
    RecordSets wanted = withDs.apply(cut, delegation);
    if (wanted.equals(delegation)) {
      return made;
    }
    State drawn = made.state().drawingGeneration();
    LiveWriter writer =
        WriteRuleList.liveWriter(
            drawn,
            new Writer.Signer(),
            drawn.lastGeneration(),
            Command.Mode.ATOMIC,
            OverrideUse.none(),
            change);
    writer.write(cut, wanted);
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
