package dev.holdfast.server.change;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.RecordType;
import dev.holdfast.signing.Signing;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Signatures;
import dev.holdfast.zone.Zone;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Warns about records that a change left out, because the nodes make such records themselves for
/// the zones that they sign.
final class IgnoredRecords {

  private IgnoredRecords() {}

  /// Enactments are not checked, because enactors do not read warnings and plans are large.
  static List<String> warnings(Command command, State after) {
    if (command instanceof Command.EnactPlan) {
      return List.of();
    }
    Set<String> warnings = new LinkedHashSet<>();
    WrittenSet.of(command, after)
        .forEach(written -> {
          if (isOfSigning(written.set().type()) && isLeftOut(written, after)) {
            warnings.add(text(written, after));
          }
        });
    return List.copyOf(warnings);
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
