package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.endpoint.Endpoint;
import dev.holdfast.endpoint.Live;
import dev.holdfast.guard.GuardOverride;
import dev.holdfast.protocol.plans.PlanChanges;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;

/// Writes the endpoints, overrides, health states and heads that a command changed.
final class AfterJson {

  private final JsonWriter json;
  private final State before;
  private final State after;

  /// The new state of every endpoint that changed, if only in its generation.
  private final SequencedMap<DomainName, Endpoint> changed = new LinkedHashMap<>();

  /// The deleted names that the store has removed from a zone that still exists.
  private final List<DomainName> forgotten = new ArrayList<>();

  private AfterJson(JsonWriter json, State before, Step step) {
    this.json = json;
    this.before = before;
    this.after = step.state();
    before.zones().byName().differences(after.zones().byName(), this::addChanged);
  }

  /// @return the endpoints that changed
  static Set<DomainName> write(JsonWriter json, State before, Command command, Step step)
      throws IOException {
    AfterJson writer = new AfterJson(json, before, step);
    json.name("revision").value(step.state().revision());
    json.name("last_generation").value(step.state().lastGeneration());
    boolean isDerived = DerivedWrites.occurIn(before, command, writer.changed);
    if (isDerived) {
      json.name("derived").value(true);
    }
    writer.endpoints(isDerived);
    if (!writer.forgotten.isEmpty()) {
      CommandJson.names(json.name("forgotten"), writer.forgotten);
    }
    if (command instanceof Command.GiveBack) {
      CommandJson.names(
          json.name("unfrozen"),
          before.freezes().endpoints().keySet().stream()
              .filter(owner -> step.state().freezes().ofEndpoint(owner).isEmpty())
              .toList());
    }
    writer.overrides();
    if (ValuesJson.hasEarlierRules(before) && !writer.changed.isEmpty()) {
      json.name("earlier_rules").value(true);
    }
    ValuesJson.write(json, before, command, step, writer.changed.keySet());
    HealthJson.write(json, before.verdicts(), step.state().verdicts());
    HeadsJson.write(json, before, command, step);
    return writer.changed.keySet();
  }

  private void addChanged(DomainName name, Optional<Zone> was, Optional<Zone> is) {
    was.map(Zone::endpoints)
        .orElseGet(SortedTable::empty)
        .differences(
            is.map(Zone::endpoints).orElseGet(SortedTable::empty),
            (owner, _, now) -> {
              if (now.isPresent()) {
                changed.put(owner, now.get());
              } else if (is.isPresent()) {
                forgotten.add(owner);
              }
            });
  }

  private void endpoints(boolean isDerived) throws IOException {
    json.name("endpoints").beginArray();
    for (Map.Entry<DomainName, Endpoint> entry : changed.entrySet()) {
      endpoint(entry.getKey(), entry.getValue(), isDerived);
    }
    json.endArray();
  }

  private void endpoint(DomainName owner, Endpoint endpoint, boolean isDerived) throws IOException {
    json.beginObject();
    json.name("owner").value(owner.toString());
    ContentJson.live(json, owner, endpoint.live());
    if (isDerived) {
      json.name("changed_by").value(PlanChanges.author(after, endpoint));
    }
    json.name("history").beginArray();
    for (Live past : endpoint.history()) {
      json.value(past.generation());
    }
    json.endArray();
    json.endObject();
  }

  /// Every override that was granted, used, revoked or dropped.
  private void overrides() throws IOException {
    json.name("overrides").beginArray();
    if (before.overrides() != after.overrides()) {
      List<Long> ids = new ArrayList<>(before.overrides().keySet());
      after.overrides().keySet().stream().filter(id -> !ids.contains(id)).forEach(ids::add);
      for (long id : ids) {
        Optional<GuardOverride> now = Optional.ofNullable(after.overrides().get(id));
        if (!now.equals(Optional.ofNullable(before.overrides().get(id)))) {
          override(id, now);
        }
      }
    }
    json.endArray();
  }

  private void override(long id, Optional<GuardOverride> now) throws IOException {
    json.beginObject();
    json.name("override").value(id);
    json.name("in_force").value(now.isPresent());
    if (now.isPresent()) {
      json.name("uses_left").value(now.get().usesLeft());
      json.name("expires_at").value(now.get().expiresAt().toString());
    }
    json.endObject();
  }
}
