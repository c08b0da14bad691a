package dev.holdfast.server.powerdns;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.format.Feature;
import dev.holdfast.mapping.Advice;
import dev.holdfast.mapping.RecordSetMessages;
import dev.holdfast.protocol.controls.Permissions;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.traits.NeededRoles;
import dev.holdfast.protocol.write.ContentRules;
import dev.holdfast.protocol.write.Writer;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSet;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.change.UsableOverrides;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.Comparison;
import dev.holdfast.v1.GetRecordSetsRequest;
import dev.holdfast.v1.RecordSetServiceGrpc;
import dev.holdfast.v1.ResponseHeader;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import dev.holdfast.v1.TransactResponse;
import dev.holdfast.wanted.Definition;
import dev.holdfast.zone.NameState;
import dev.holdfast.zone.Serial;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Carries out a PATCH of a zone as one transaction.
///
/// PowerDNS's API knows only static records. For a record set with pools, weights, variants or an
/// ALIAS, a GET shows the present answer, and a put of other values would end its failover. For
/// example, a tool reads 192.0.2.1 at `www`, the backend fails, `www` moves to 192.0.2.2, and the
/// tool writes back what it has read. That put would pin the name to the dead backend.
///
/// So each entry is compared with what a GET shows at this moment. An entry that repeats it is left
/// out of the transaction. Any other entry for such a record set refuses the whole PATCH. The
/// transaction is a compare-and-swap on the generations of all names in the PATCH: if a plan or a
/// failover has changed one of them meanwhile, nothing is written, and the PATCH is judged again.
record Patch(Store store, DomainName apex, List<Rrset> rrsets) {

  private static final Duration RETRY_TIME = Duration.ofSeconds(10);

  /// @return the header of the transaction's response; empty if the PATCH changes nothing
  Optional<ResponseHeader> apply() throws IOException {
    long deadline = System.nanoTime() + RETRY_TIME.toNanos();
    do {
      Optional<TransactRequest> transaction = transaction(currentState());
      if (transaction.isEmpty()) {
        return Optional.empty();
      }
      TransactResponse response =
          store.client().ask(RecordSetServiceGrpc.getTransactMethod(), transaction.get());
      if (response.getComparisonsHeld()) {
        return Optional.of(response.getHeader());
      }
    } while (System.nanoTime() - deadline < 0);
    throw new ApiError(
        ApiError.CONFLICT,
        "Other changes kept changing the names of this PATCH for %d s. Nothing was changed; send it again"
            .formatted(RETRY_TIME.toSeconds()));
  }

  /// Checks the client's roles, and waits for all acknowledged changes. The leader checks the roles
  /// too, but it gets no transaction for a PATCH that changes nothing or that is refused here. The
  /// client needs no role for the whole zone.
  private State currentState() throws IOException {
    State state = store.states().get();
    for (Rrset rrset : rrsets) {
      requireRole(state, rrset.name());
    }
    if (rrsets.isEmpty()) {
      var _ = store.zone(apex);
    } else {
      DomainName first = owner(state, rrsets.getFirst().name());
      var _ =
          store
              .client()
              .ask(
                  RecordSetServiceGrpc.getGetRecordSetsMethod(),
                  GetRecordSetsRequest.newBuilder()
                      .addNames(first.toString())
                      .addTypes("NS")
                      .build());
    }
    return store.states().get();
  }

  /// A denial must not tell whether the zone exists, or whether an inner zone answers for `name`.
  /// So it names the parent's side of a zone cut only to a client that may write the inner side and
  /// read the parent.
  private void requireRole(State state, DomainName name) throws IOException {
    if (state.zones().find(apex).isPresent() && denial(state, owner(state, name)).isEmpty()) {
      return;
    }
    Optional<Refusal> denial = denial(state, name);
    if (denial.isEmpty()) {
      var _ = store.zone(apex);
      State current = store.states().get();
      denial = denial(current, owner(current, name));
    }
    if (denial.isPresent()) {
      throw Refusals.denied(denial.get());
    }
  }

  private Optional<Refusal> denial(State state, DomainName owner) {
    Role role = NeededRoles.toWrite(state, List.of());
    return Permissions.judge(state, store.client().name(), role, new Area.Name(owner));
  }

  private DomainName owner(State state, DomainName name) {
    return state.zones().nameIn(apex, name);
  }

  private Optional<TransactRequest> transaction(State state) {
    Zone zone = Lookups.zone(state, apex);
    Map<DomainName, List<Rrset>> byName = new LinkedHashMap<>();
    for (Rrset rrset : rrsets) {
      if (rrset.type().equals(RecordType.SOA)) {
        requireSameSoa(zone, rrset);
      } else {
        byName.computeIfAbsent(owner(state, rrset.name()), _ -> new ArrayList<>()).add(rrset);
      }
    }
    TransactRequest.Builder request = TransactRequest.newBuilder().setHeader(Store.HEADER);
    List<DomainName> changed = new ArrayList<>();
    byName.forEach((owner, entries) -> {
      NameState name = state.zones().at(owner);
      request.addComparisons(unchanged(state, name));
      List<Rrset> changes = changes(name, entries);
      changes.forEach(change -> refuseMaintained(state, name, change, changes));
      changes.forEach(change -> add(request.getThenBuilder(), owner, change));
      if (!changes.isEmpty()) {
        changed.add(owner);
      }
    });
    request.addAllOverrideIds(UsableOverrides.at(state, store.client().name(), changed));
    return changed.isEmpty() ? Optional.empty() : Optional.of(request.build());
  }

  /// A tool may write back an earlier serial, since every change of the zone raises it.
  private static void requireSameSoa(Zone zone, Rrset rrset) {
    SoaRecord sent = SoaRecord.of(rrset);
    if (!sent.fields().equals(zone.soa())
        || (sent.serial() != 0 && Serial.of(sent.serial()).isAfter(zone.serial()))) {
      throw rrset
          .field()
          .invalid(
              "a PATCH cannot change the SOA record, and the serial rises by itself. To change the record, run '%s'"
                  .formatted(Advice.command("holdfast zone set-soa %s", zone.name())));
    }
  }

  /// An ALIAS whose target has no addresses leaves its name without records, so `exists` would not
  /// notice that a plan has brought one.
  private static Comparison.Builder unchanged(State state, NameState name) {
    Comparison.Builder comparison = Comparison.newBuilder().setName(name.owner().toString());
    if (!name.isInUse() && state.has(Feature.IN_USE_COMPARISONS)) {
      return comparison.setInUse(false);
    }
    return name.endpoint()
        .filter(endpoint -> !endpoint.isRetired())
        .map(endpoint -> comparison.setGeneration(endpoint.live().generation()))
        .orElseGet(() -> comparison.setExists(false));
  }

  private static void add(TransactBranch.Builder branch, DomainName owner, Rrset change) {
    if (change.records().isPresent()) {
      branch.addPut(RecordSetMessages.message(owner.toString(), change.records().get()));
    } else {
      branch.addDeleteBuilder().setName(owner.toString()).setType(TypeText.print(change.type()));
    }
  }

  /// The entries that change the name.
  private static List<Rrset> changes(NameState name, List<Rrset> entries) {
    RecordSets shown = name.endpoint().map(ZoneJson::shown).orElse(RecordSets.NONE);
    List<Rrset> changes = new ArrayList<>();
    for (Rrset entry : entries) {
      Optional<RecordSet> present = shown.find(entry.type());
      Optional<String> policy = policy(name, entry.type());
      if (policy.isPresent()) {
        if (present.isEmpty() || !present.equals(entry.records())) {
          throw inexpressible(entry, entry.type(), policy.get());
        }
      } else if (!isIdentical(present, entry.records())) {
        changes.add(entry);
      }
    }
    refuseIndirectLoss(name, shown, changes);
    return changes;
  }

  /// The store would accept a change of the DNSSEC records that the nodes make, and then drop it.
  /// It keeps a DS only beside NS records, so the NS records after all `changes` count too.
  private static void refuseMaintained(
      State state, NameState name, Rrset change, List<Rrset> changes) {
    RecordSets asked = change.records().map(RecordSets::of).orElse(RecordSets.NONE);
    if (change.type().equals(RecordType.DS)) {
      Optional<RecordSet> servers =
          changes.stream()
              .filter(it -> it.type().equals(RecordType.NS))
              .findFirst()
              .map(Rrset::records)
              .orElseGet(() -> name.contents().find(RecordType.NS));
      asked = servers.map(asked::with).orElse(asked);
    }
    RecordSets stored = ContentRules.asStored(state.zones(), new Writer.Direct(), name, asked);
    if (!stored.find(change.type()).equals(change.records())) {
      throw change
          .field()
          .invalid(
              "the nodes maintain %s %s, because they sign its zone. Leave the record set out of the PATCH"
                  .formatted(change.name(), TypeText.print(change.type())));
    }
  }

  private static boolean isIdentical(Optional<RecordSet> one, Optional<RecordSet> other) {
    return one.isPresent() ? other.filter(one.get()::isIdenticalTo).isPresent() : other.isEmpty();
  }

  /// A routing policy that has no answer at present is invisible to a GET. The store would drop it
  /// for a CNAME that cannot stand beside it, and an ALIAS goes with the name's last record.
  private static void refuseIndirectLoss(NameState name, RecordSets shown, List<Rrset> changes) {
    Definition definition = name.definition();
    if (definition.isEmpty() || changes.isEmpty()) {
      return;
    }
    RecordType type = definition.types().getFirst();
    boolean empties =
        changes.size() == shown.size() && changes.stream().allMatch(it -> it.records().isEmpty());
    for (Rrset change : changes) {
      boolean displaces =
          change.records().isPresent()
              && (change.type().equals(RecordType.CNAME) || type.equals(RecordType.CNAME));
      if (displaces || (empties && !definition.failsClosed())) {
        throw inexpressible(change, type, policy(name, type).orElseThrow());
      }
    }
  }

  /// What the record set has that PowerDNS's API cannot express, in words.
  private static Optional<String> policy(NameState name, RecordType type) {
    Optional<RecordSet> set = name.contents().find(type);
    if (name.definition().alias(type).isPresent()) {
      return Optional.of("an ALIAS");
    }
    // A planner of release 0.2.0 stores its pools without a routing policy.
    if (name.definition().has(type) || set.filter(name.pools()::holds).isPresent()) {
      return Optional.of("pools");
    }
    if (set.filter(RecordSet::hasVariants).isPresent()) {
      return Optional.of("variants");
    }
    return set.filter(RecordSet::isWeighted).map(_ -> "weights");
  }

  private static RuntimeException inexpressible(Rrset entry, RecordType type, String policy) {
    return entry
        .field()
        .invalid(
            "%s %s has %s, which this API cannot express. Leave the name out of the PATCH, or change it in its plan file"
                .formatted(entry.name(), TypeText.print(type), policy));
  }
}
