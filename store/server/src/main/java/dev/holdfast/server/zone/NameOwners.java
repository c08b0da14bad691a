package dev.holdfast.server.zone;

import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.source.SourceZone;
import dev.holdfast.v1.NameDetails;
import dev.holdfast.v1.NameOwner;
import dev.holdfast.zone.NameState;
import java.util.List;
import java.util.Optional;

/// Finds whether plan files or direct writes decide the records of a name.
final class NameOwners {

  private NameOwners() {}

  /// The details of `name`, without its condition and its matches.
  static NameDetails.Builder of(State state, NameState name) {
    DomainName owner = name.owner().plain();
    List<SourceZone> heads = state.sources().over(name);
    Optional<String> source = state.sources().ownerOf(name);
    Optional<SourceZone> files =
        heads.stream()
            .filter(it ->
                source.isPresent()
                    ? it.source().equals(source.get()) && it.names().containsKey(owner)
                    : it.hasOrHad(owner))
            .findFirst();
    NameDetails.Builder details = NameDetails.newBuilder().setName(name.owner().toString());
    if (files.isPresent()) {
      details
          .setOwner(
              source.isPresent()
                  ? NameOwner.NAME_OWNER_PLAN_FILES
                  : NameOwner.NAME_OWNER_LEFT_FILES)
          .setSource(files.get().source())
          .setFilesZone(files.get().zone().toString());
      Optional.ofNullable(state.sources().byName().get(files.get().source()))
          .ifPresent(it -> details.setFilesLocation(it.files().location()));
    } else {
      details.setOwner(withoutSource(name.provenance()));
    }
    if (details.getOwner() == NameOwner.NAME_OWNER_PLAN_FILES) {
      manualTypes(name.provenance()).forEach(it -> details.addManualTypes(TypeText.print(it)));
    }
    return details;
  }

  /// The store has no list of the names in files without a source, so the last plan decides. If
  /// that plan had a source, the source has since given up the name or was forgotten.
  private static NameOwner withoutSource(Provenance provenance) {
    NameOwner planned =
        provenance.files().hasSource()
            ? NameOwner.NAME_OWNER_DIRECT
            : NameOwner.NAME_OWNER_PLAN_FILES;
    return switch (provenance) {
      case Provenance.Unknown _ -> NameOwner.NAME_OWNER_DIRECT;
      case Provenance.InDoubt _ -> NameOwner.NAME_OWNER_UNSPECIFIED;
      case Provenance.Planned _ -> planned;
      case Provenance.ByHand edit ->
          edit.wanted().isEmpty() ? NameOwner.NAME_OWNER_DIRECT : planned;
    };
  }

  private static List<RecordType> manualTypes(Provenance provenance) {
    return switch (provenance) {
      case Provenance.ByHand edit -> edit.types();
      case Provenance.InDoubt doubt -> doubt.types();
      case Provenance.Unknown _, Provenance.Planned _ -> List.of();
    };
  }
}
