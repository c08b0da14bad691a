package dev.holdfast.zone;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Pools;
import dev.holdfast.wanted.Wanted;
import java.util.Optional;

/// A name with its zone and endpoint. Lookups in a large zone are expensive, so a change looks each
/// name up once and passes the result on.
///
/// @param zone the one that answers for the name; absent where none does
/// @param endpoint the one of this name, retired or not
public record NameState(DomainName owner, Optional<Zone> zone, Optional<Endpoint> endpoint) {

  /// What the name answers now; nothing where it is unknown, retired, or in no zone.
  public RecordSets contents() {
    return endpoint.isPresent() ? endpoint.get().live().contents() : RecordSets.NONE;
  }

  public Basis basis() {
    return endpoint.isPresent() ? endpoint.get().live().basis() : Basis.NONE;
  }

  public Definition definition() {
    return basis().definition();
  }

  /// Whether the name has records or a routing policy. An ALIAS whose target has no addresses gives
  /// its name no records.
  public boolean isInUse() {
    return !contents().isEmpty() || !definition().isEmpty();
  }

  public Wanted wanted() {
    return new Wanted(contents(), definition());
  }

  public Provenance provenance() {
    return endpoint.isPresent() ? endpoint.get().provenance() : Provenance.UNKNOWN;
  }

  public BudgetCharges charges() {
    return endpoint.isPresent() ? endpoint.get().charges() : BudgetCharges.NONE;
  }

  public Pools pools() {
    return endpoint.isPresent() ? endpoint.get().pools() : Pools.NONE;
  }

  /// The fence: the generation that an edit must exceed; 0 where no zone holds the name.
  public long generation() {
    return zone.isPresent() ? zone.get().generationAt(owner, endpoint) : 0;
  }

  /// The guards in force at the name.
  public GuardSettings settings() {
    return zone.orElseThrow().settings().at(owner);
  }

  /// This name with the record sets it holds live under `generation` too.
  ///
  /// @param change the one that made the name known, where it was not
  public EndpointUpdate keep(long generation, Change change) {
    return new EndpointUpdate(this, zone.orElseThrow().keep(this, generation, change));
  }

  /// This name with `next` live at it. Nothing is written yet: see
  /// [Zones#with(java.util.Collection)].
  ///
  /// @throws IllegalStateException if that would take the endpoint backwards
  public EndpointUpdate enact(Live next) {
    return new EndpointUpdate(this, zone.orElseThrow().enact(this, next));
  }
}
