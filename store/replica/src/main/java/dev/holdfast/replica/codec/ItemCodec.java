package dev.holdfast.replica.codec;

import dev.holdfast.endpoint.Basis;
import dev.holdfast.endpoint.BudgetCharges;
import dev.holdfast.endpoint.Live;
import dev.holdfast.endpoint.Provenance;
import dev.holdfast.endpoint.Removals;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.AuditEntry;
import dev.holdfast.protocol.state.RequestTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Soa;
import dev.holdfast.zone.Sweep;
import dev.holdfast.zone.Zone;
import dev.holdfast.zone.ZoneSettings;

/// Writes each item of a state completely, changes included. Items that every write touches are
/// encoded by hand, for speed; the others in their stored form.
final class ItemCodec {

  /// The first value of an item.
  enum Item {
    TOTALS,
    ZONE,
    GUARDS_AT,
    LIVE,
    REMOVALS,
    PLAN,
    WANTED,
    OVERRIDE,
    FREEZE,
    TARGET,
    REPORT,
    GRANTED,
    TOKEN,
    REQUEST,
    AUDIT,
    DELETED_ZONE,
    SPENT_ID,
    PLANNER_REPORT,
    LAST_SERIAL,
    PROVENANCE,
    PLANNER_STATUS,
    DRAIN,
    EFFECT,
    POOLS,
    ROLL_OUT,
    INTENT,
    DEFINITION,
    SOURCE,
    VERDICT,
    REJECTION,
    CHARGES
  }

  private ItemCodec() {}

  /// Parts of a newer format are left out where they are empty, so that members that do not know
  /// them compute the same sum.
  static void totals(ItemEncoder encoder, State state) {
    of(encoder, Item.TOTALS)
        .number(state.revision())
        .instant(state.clock())
        .number(state.lastGeneration())
        .number(state.floor())
        .number(state.lastOverride())
        .number(state.requests().nextSequence())
        .number(state.audit().last())
        .flag(state.access().enabled());
    long spentIds = state.requests().spent().next();
    if (spentIds > 0) {
      encoder.number(spentIds);
    }
    state.counters().lastBackup().ifPresent(encoder::stored);
    if (state.counters().keepsParentRecordsHidden()) {
      encoder.flag(true);
    }
  }

  static void zone(ItemEncoder encoder, Zone zone) {
    Soa soa = zone.soa();
    of(encoder, Item.ZONE)
        .name(zone.name())
        .count(soa.ttlSeconds())
        .name(soa.primary())
        .name(soa.mailbox())
        .count(soa.refreshSeconds())
        .count(soa.retrySeconds())
        .count(soa.expireSeconds())
        .count(soa.minimumSeconds())
        .count(zone.serial().bits())
        .number(zone.floor())
        .stored(zone.settings().guards())
        .count(zone.settings().historyLimit());
    zone.floorsBelow().byApex().forEach((apex, floor) -> encoder.name(apex).number(floor));
    zone.signing().ifPresent(encoder::stored);
    zone.spent().oldestFirst().forEach(encoder::stored);
    if (!zone.sweep().equals(Sweep.NEVER)) {
      encoder.stored(zone.sweep());
    }
    zone.settings().rollOutPolicy().ifPresent(encoder::stored);
  }

  /// Continues the item of [#zone] with the settings that formats before 8 leave out of the sum.
  static void laterSettings(ItemEncoder encoder, ZoneSettings settings) {
    encoder.count(settings.retirements().size());
    settings.retirements().forEach(encoder::stored);
    settings.gateTrial().ifPresent(encoder::stored);
    settings.formerKeyTtl().ifPresent(ttl -> encoder.number(ttl.toSeconds()));
  }

  static void deletedZone(ItemEncoder encoder, DomainName apex, long floor) {
    of(encoder, Item.DELETED_ZONE).name(apex).number(floor);
  }

  static void lastSerial(ItemEncoder encoder, DomainName apex, Serial serial) {
    of(encoder, Item.LAST_SERIAL).name(apex).number(serial.value());
  }

  static void guardsAt(
      ItemEncoder encoder, DomainName zone, DomainName owner, GuardSettings settings) {
    of(encoder, Item.GUARDS_AT).name(zone).name(owner).stored(settings);
  }

  static void live(ItemEncoder encoder, DomainName zone, DomainName owner, Live live) {
    of(encoder, Item.LIVE)
        .name(zone)
        .name(owner)
        .number(live.generation())
        .contents(live.contents())
        .change(live.change());
    if (live.change().generation() > 0) {
      encoder.number(live.change().generation());
    }
    live.change().cause().ifPresent(cause -> encoder.text(cause.name()));
  }

  /// Continues the item of [#live]. The fence identifies the item that has the definition.
  static void basisWithoutDefinition(ItemEncoder encoder, Basis basis) {
    encoder.number(basis.fence()).count(basis.drained().size());
    basis.drained().forEach(encoder::rdata);
  }

  static void definition(ItemEncoder encoder, DomainName zone, DomainName owner, Live live) {
    of(encoder, Item.DEFINITION)
        .name(zone)
        .name(owner)
        .number(live.fence())
        .storedOften(live.definition());
  }

  static void removals(ItemEncoder encoder, DomainName zone, DomainName owner, Removals removals) {
    of(encoder, Item.REMOVALS).name(zone).name(owner);
    for (Removals.Removal removal : removals.oldestFirst()) {
      encoder.instant(removal.at()).count(removal.addresses());
    }
  }

  static void charges(
      ItemEncoder encoder, DomainName zone, DomainName owner, BudgetCharges charges) {
    of(encoder, Item.CHARGES).name(zone).name(owner).stored(charges);
  }

  static void provenance(
      ItemEncoder encoder, DomainName zone, DomainName owner, Provenance provenance) {
    of(encoder, Item.PROVENANCE).name(zone).name(owner);
    encoder.number(provenance.files().digest()).number(provenance.files().since());
    if (provenance.files().hasSource()) {
      encoder.flag(true);
    }
    if (provenance instanceof Provenance.InDoubt doubt) {
      encoder.flag(false).stored(doubt);
    }
    if (provenance instanceof Provenance.ByHand(_, var planned, var types, var definition)) {
      encoder.contents(planned);
      types.forEach(type -> encoder.count(type.code()));
      if (!definition.isEmpty()) {
        encoder.storedOften(definition);
      }
    }
  }

  /// @param generation of the plan that has the pools; 0 for those of an endpoint
  static void pools(
      ItemEncoder encoder, long generation, DomainName zone, DomainName owner, Pools pools) {
    of(encoder, Item.POOLS).number(generation).name(zone).name(owner).stored(pools);
  }

  static void intent(ItemEncoder encoder, long generation, DomainName owner, Intent intent) {
    of(encoder, Item.INTENT).number(generation).name(owner).storedOften(intent);
  }

  static void plan(ItemEncoder encoder, Plan plan) {
    of(encoder, Item.PLAN).stored(StateRecord.PlanHead.of(plan));
  }

  static void wanted(ItemEncoder encoder, long generation, DomainName owner, RecordSets contents) {
    of(encoder, Item.WANTED).number(generation).name(owner).contents(contents);
  }

  /// An entry of the [StateParts].
  static void entry(ItemEncoder encoder, Item item, StateRecord entry) {
    of(encoder, item).stored((Record) entry);
  }

  static void request(ItemEncoder encoder, RequestTable.Entry entry) {
    of(encoder, Item.REQUEST)
        .text(entry.id())
        .digest(entry.body())
        .instant(entry.at())
        .stored(entry.reply());
  }

  static void spentId(ItemEncoder encoder, long hash) {
    of(encoder, Item.SPENT_ID).number(hash);
  }

  static void audit(ItemEncoder encoder, AuditEntry entry) {
    of(encoder, Item.AUDIT)
        .number(entry.sequence())
        .instant(entry.at())
        .number(entry.revision())
        .text(entry.caller())
        .text(entry.reason())
        .text(entry.command())
        .texts(entry.subjects())
        .flag(entry.accepted())
        .text(entry.result())
        .texts(entry.refusals());
    entry.facts().ifPresent(encoder::stored);
  }

  private static ItemEncoder of(ItemEncoder encoder, Item kind) {
    return encoder.octet(kind.ordinal());
  }
}
