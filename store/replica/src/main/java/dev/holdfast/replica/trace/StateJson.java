package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.backend.Verdicts;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.format.Feature;
import dev.holdfast.freeze.Freezes;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.plan.Plan;
import dev.holdfast.plan.PlanContents;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/// Writes a whole state: the beginning of each section of a trace.
final class StateJson {

  private final JsonWriter json;

  private StateJson(JsonWriter json) {
    this.json = json;
  }

  static void write(JsonWriter json, State state) throws IOException {
    StateJson writer = new StateJson(json);
    json.name("at").value(state.clock().toString());
    json.name("revision").value(state.revision());
    json.name("last_generation").value(state.lastGeneration());
    json.name("floor").value(state.floor());
    json.name("last_override").value(state.lastOverride());
    writer.zones(state);
    writer.deletedZones(state);
    writer.plans(state);
    writer.freezes(state.freezes());
    json.name("overrides").beginArray();
    for (GuardOverride override : state.overrides().values()) {
      writer.override(override);
    }
    json.endArray();
    json.name("targets").beginArray();
    for (ExternalProvider target : state.targets().all()) {
      writer.target(target, state.clock());
    }
    json.endArray();
    if (ValuesJson.hasEarlierRules(state) && !state.zones().all().isEmpty()) {
      json.name("earlier_rules").value(true);
    }
    ValuesJson.write(json, state);
    HealthJson.write(json, Verdicts.NONE, state.verdicts());
    HeadsJson.write(json, state);
  }

  private void deletedZones(State state) throws IOException {
    json.name("deleted_zones").beginArray();
    for (Map.Entry<DomainName, Long> deleted : state.zones().deleted().byApex().entrySet()) {
      json.beginObject();
      json.name("zone").value(deleted.getKey().toString());
      json.name("floor").value(deleted.getValue());
      json.endObject();
    }
    json.endArray();
  }

  private void zones(State state) throws IOException {
    json.name("zones").beginArray();
    for (Zone zone : state.zones().all()) {
      json.beginObject();
      json.name("zone").value(zone.name().toString());
      json.name("floor").value(zone.floor());
      json.name("history_limit").value(zone.settings().historyLimit());
      leastAddresses(zone.settings().guards());
      json.name("guards_at").beginArray();
      for (Map.Entry<DomainName, GuardSettings> at : zone.settings().guardsAt().entrySet()) {
        json.beginObject();
        json.name("owner").value(at.getKey().toString());
        leastAddresses(at.getValue());
        json.endObject();
      }
      json.endArray();
      json.name("endpoints").beginArray();
      for (Map.Entry<DomainName, Endpoint> entry : zone.endpoints().entrySet()) {
        endpoint(state, entry.getKey(), entry.getValue());
      }
      json.endArray();
      json.endObject();
    }
    json.endArray();
  }

  private void leastAddresses(GuardSettings guards) throws IOException {
    if (guards.minAddresses().isPresent()) {
      json.name("min_addresses").value(guards.minAddresses().getAsInt());
    }
  }

  private void endpoint(State state, DomainName owner, Endpoint endpoint) throws IOException {
    json.beginObject();
    json.name("owner").value(owner.toString());
    ContentJson.live(json, owner, endpoint.live());
    if (state.has(Feature.ROLL_BACK_OF_CHANGES)) {
      json.name("changed_by").value(PlanChanges.author(state, endpoint));
    }
    json.name("history").beginArray();
    for (Live past : endpoint.history()) {
      json.beginObject();
      ContentJson.live(json, owner, past);
      json.endObject();
    }
    json.endArray();
    json.endObject();
  }

  private void plans(State state) throws IOException {
    json.name("plans").beginArray();
    for (Plan plan : state.plans().all()) {
      json.beginObject();
      json.name("generation").value(plan.generation());
      json.name("opened_at").value(plan.opened().at().toString());
      switch (plan) {
        case Plan.Open open -> {
          json.name("status").value("open");
          json.name("chunks").value(open.chunks());
          contents(json, open.contents());
        }
        case Plan.Sealed sealed -> {
          json.name("status").value("sealed");
          contents(json, sealed.contents());
        }
        case Plan.Cleaned _ -> json.name("status").value("cleaned");
      }
      json.endObject();
    }
    json.endArray();
  }

  /// The contents of a plan, as a member of an open object.
  static void contents(JsonWriter json, PlanContents contents) throws IOException {
    json.name("endpoints").beginArray();
    for (var entry : contents.endpoints().entrySet()) {
      json.beginObject();
      json.name("owner").value(entry.getKey().toString());
      json.name("content");
      ContentJson.write(json, entry.getKey(), entry.getValue());
      json.endObject();
    }
    json.endArray();
  }

  private void freezes(Freezes freezes) throws IOException {
    json.name("frozen").beginObject();
    json.name("store").value(freezes.ofStore().isPresent());
    json.name("zones");
    CommandJson.names(json, freezes.zones().keySet());
    json.name("endpoints");
    CommandJson.names(json, freezes.endpoints().keySet());
    json.name("by_roll_back");
    CommandJson.names(
        json,
        freezes.endpoints().keySet().stream()
            .filter(owner -> freezes.ofEndpoint(owner).orElseThrow().isOfRollBack())
            .toList());
    json.endObject();
  }

  private void override(GuardOverride override) throws IOException {
    json.beginObject();
    json.name("override").value(override.id());
    json.name("rules");
    CommandJson.texts(json, override.rules());
    json.name("endpoints");
    CommandJson.names(json, override.endpoints());
    json.name("expires_at").value(override.expiresAt().toString());
    json.name("uses_left").value(override.usesLeft());
    if (override.forEnactors()) {
      json.name("used_by").beginArray();
      for (long plan : override.plans()) {
        json.value(plan);
      }
      json.endArray();
    }
    json.endObject();
  }

  private void target(ExternalProvider target, Instant now) throws IOException {
    json.beginObject();
    json.name("target").value(target.name());
    json.name("claims").beginArray();
    for (var claim : target.claims().entrySet()) {
      if (!claim.getValue().isExpired(now)) {
        json.beginObject();
        json.name("generation").value(claim.getKey());
        json.name("expires_at").value(claim.getValue().expiresAt().toString());
        json.endObject();
      }
    }
    json.endArray();
    json.name("held").beginArray();
    for (var held : target.holds().entrySet()) {
      json.beginObject();
      json.name("owner").value(held.getKey().toString());
      json.name("generation").value(held.getValue().generation());
      json.endObject();
    }
    json.endArray();
    json.endObject();
  }
}
