package dev.holdfast.server.service;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.List;

/// Warns about records that a change left out, because the nodes make such records themselves for
/// the zones that they sign.
final class IgnoredRecords {

  private IgnoredRecords() {}

  /// Enactments are not checked, because enactors do not read warnings and plans are large.
  static List<String> warnings(Command command, State after) {
    if (command instanceof Command.EnactPlan) {
      return List.of();
    }
    return WrittenSet.of(command, after)
        .filter(written -> isOfSigning(written.set().type()))
        .filter(written -> isLeftOut(written, after))
        .map(written -> text(written, after))
        .distinct()
        .toList();
  }

  private static boolean isOfSigning(RecordType type) {
    return Signatures.isOne(type) || Signing.isOfKeys(type) || type.equals(RecordType.DS);
  }

  private static boolean isLeftOut(WrittenSet written, State after) {
    RecordType type = written.set().type();
    NameState found = after.zones().at(after.zones().endpointOf(written.owner(), type));
    boolean concernsSignedZone =
        type.equals(RecordType.DS)
            ? after.zones().find(written.owner().plain()).flatMap(Zone::signing).isPresent()
            : found.zone().flatMap(Zone::signing).isPresent();
    return concernsSignedZone
        && found.contents().find(type).filter(written.set()::equals).isEmpty();
  }

  private static String text(WrittenSet written, State after) {
    Zone zone = after.zones().enclosing(written.owner()).orElseThrow();
    return written.set().type().equals(RecordType.DS)
        ? "The DS of %s was left out: it follows that zone's keys."
            .formatted(written.owner().plain())
        : "Signatures, proofs and keys were left out: the nodes sign %s with their own."
            .formatted(zone.name());
  }
}
