package dev.holdfast.replica.trace;

import com.google.gson.stream.JsonWriter;
import dev.holdfast.access.Grant;
import dev.holdfast.format.Feature;
import dev.holdfast.guard.GuardSettings;
import dev.holdfast.outside.ExternalProvider;
import dev.holdfast.plan.Plan;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.Event;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.protocol.state.State;
import dev.holdfast.protocol.state.Step;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import dev.holdfast.zone.Zone;
import java.io.IOException;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/// Writes what a trace has of one command, as members of open objects.
final class CommandJson {

  private final JsonWriter json;
  private final Command command;
  private final Outcome outcome;
  private final State after;
  private final List<Event> events;

  CommandJson(JsonWriter json, Command command, Step step) {
    this.json = json;
    this.command = command;
    this.outcome = step.reply().outcome();
    this.after = step.state();
    this.events = step.events();
  }

  /// Writes the arguments of the command.
  void arguments() throws IOException {
    switch (command) {
      case Command.StageRecordSets stage -> stage(stage);
      case Command.SealPlan seal -> {
        json.name("generation").value(seal.generation());
        if (seal.offer().isPresent()) {
          offer(seal.offer().get());
        }
      }
      case Command.OfferVersions(Offer offer) -> offer(offer);
      case Command.AcceptVersions accept ->
          heads(
              accept.source(), accept.versions().stream().map(Command.ZoneVersion::zone).toList());
      case Command.ForgetSource forget -> heads(forget.source(), forget.zone().stream().toList());
      case Command.Retire retire -> heads(retire.source(), List.of(retire.zone()));
      case Command.EnactPlan enact -> enact(enact);
      case Command.RollBack back -> rollBack(back);
      case Command.PutRecordSets put -> {
        owners(put.puts().stream().map(Command.Put::owner).distinct().toList());
        overrides(put.overrides());
      }
      case Command.DeleteRecordSets delete -> {
        owners(delete.deletions().stream().map(Command.Deletion::owner).distinct().toList());
        json.name("whole").value(delete.deletions().stream().allMatch(one -> one.type().isEmpty()));
        overrides(delete.overrides());
      }
      case Command.Transact transact -> {
        json.name("comparisons").value(transact.comparisons().size());
        overrides(transact.overrides());
      }
      case Command.ReportBackends report -> {
        json.name("planner").value(report.planner());
        json.name("backends").value(report.backends().size());
      }
      case Command.Freeze freeze -> held(freeze.held());
      case Command.Unfreeze unfreeze -> held(unfreeze.held());
      case Command.SetGuards set -> setGuards(set);
      case Command.AddToken add -> {
        json.name("token").value(add.token());
        json.name("principal").value(add.principal().name());
      }
      case Command _ -> plainArguments();
    }
  }

  /// Writes single values and lists of them by the names of their components.
  private void plainArguments() throws IOException {
    for (RecordComponent component : command.getClass().getRecordComponents()) {
      String name = component.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT);
      switch (argument(component)) {
        case Grant grant -> grant(grant);
        case Boolean isSet when isSet -> json.name(name).value(true);
        case Number number -> json.name(name).value(number);
        // Unlike toMillis, this does not overflow for an override without an end.
        case Duration time -> json.name(name + "_ms").value(TimeUnit.MILLISECONDS.convert(time));
        case String text -> json.name(name).value(text);
        case DomainName owner -> json.name(name).value(owner.toString());
        case List<?> all -> list(name, all);
        default -> {}
      }
    }
  }

  private Object argument(RecordComponent component) {
    try {
      return component.getAccessor().invoke(command);
    } catch (ReflectiveOperationException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private void list(String name, List<?> all) throws IOException {
    json.name(name).beginArray();
    for (Object one : all) {
      if (one instanceof Number number) {
        json.value(number);
      } else {
        json.value(one.toString());
      }
    }
    json.endArray();
  }

  private void offer(Offer offer) throws IOException {
    heads(offer.source(), offer.zones().stream().map(Offer.OfZone::zone).toList());
    json.name("planner").value(offer.planner());
    json.name("version").value(offer.checkout().key());
    json.name("base").value(offer.base());
  }

  /// The member is not called `zone`, because plan files may be named after a part of a zone, and
  /// the check would take that part for a zone of the store.
  private void heads(String source, List<DomainName> zones) throws IOException {
    json.name("source").value(source);
    names(json.name("heads"), zones);
  }

  private void grant(Grant grant) throws IOException {
    json.name("principal").value(grant.principal().name());
    json.name("role").value(grant.role().toString());
    json.name("scope").value(grant.scope().toString());
  }

  private void stage(Command.StageRecordSets stage) throws IOException {
    json.name("generation").value(stage.generation());
    json.name("chunk").value(stage.chunk());
    json.name("endpoints").beginArray();
    for (Command.Desired desired : stage.endpoints()) {
      json.beginObject();
      json.name("owner").value(desired.owner().toString());
      json.name("content");
      ContentJson.write(json, desired.owner(), desired.contents());
      json.endObject();
    }
    json.endArray();
  }

  private void enact(Command.EnactPlan enact) throws IOException {
    json.name("generation").value(enact.generation());
    json.name("mode").value(enact.mode().name().toLowerCase(Locale.ROOT));
    if (enact.scope() instanceof Command.Scope.Named(var endpoints)) {
      owners(endpoints);
    }
    if (enact.wantedOnly()) {
      json.name("wanted_only").value(true);
    }
    overrides(enact.overrides());
  }

  private void rollBack(Command.RollBack back) throws IOException {
    switch (back.selection()) {
      case Command.Selection.Endpoints(var endpoints) -> owners(endpoints);
      case Command.Selection.LiveFrom(long generation) -> json.name("live_from").value(generation);
    }
    if (back.destination() instanceof Command.Destination.Generation(long generation)) {
      json.name("to").value(generation);
    }
    if (back.type().isPresent()) {
      json.name("type").value(back.type().get().toString());
    }
    json.name("freeze").value(back.freeze());
    json.name("rejects").value(after.has(Feature.ONE_UNDO));
    overrides(back.overrides());
  }

  private void held(Command.Held held) throws IOException {
    switch (held) {
      case Command.Held.WholeStore() -> json.name("store").value(true);
      case Command.Held.WholeZone(DomainName zone) -> json.name("zone").value(zone.toString());
      case Command.Held.Endpoints(var endpoints) -> owners(endpoints);
    }
  }

  private void setGuards(Command.SetGuards set) throws IOException {
    json.name("zone").value(set.zone().toString());
    if (set.endpoint().isPresent()) {
      json.name("endpoint").value(set.endpoint().get().toString());
    }
    GuardSettings settings = set.settings();
    if (settings.minAddresses().isPresent()) {
      json.name("min_addresses").value(settings.minAddresses().getAsInt());
    }
  }

  private void owners(Collection<DomainName> endpoints) throws IOException {
    json.name("endpoints");
    names(json, endpoints);
  }

  private void overrides(List<Long> overrides) throws IOException {
    list("overrides", overrides);
  }

  /// Writes the state after the command, limited to what it was about.
  ///
  /// @param changed the endpoints it changed
  void after(Collection<DomainName> changed) throws IOException {
    switch (command) {
      case Command.OpenPlan _ -> {
        if (outcome instanceof Outcome.PlanOpened(long generation)) {
          plan(generation);
        }
        cleanedBeside();
      }
      case Command.StageRecordSets stage -> {
        plan(stage.generation());
        cleanedBeside();
      }
      case Command.SealPlan seal -> sealed(seal.generation());
      case Command.EnactPlan enact -> plan(enact.generation());
      case Command.RollBack back -> {
        if (back.freeze()) {
          frozen(changed);
        }
      }
      case Command.CleanUp _ -> {
        cleaned();
        spared();
      }
      case Command.AbandonPlan abandon -> plan(abandon.generation());
      case Command.ClaimEnactment claim -> claimed(claim.target(), claim.generation());
      case Command.ReportEnactment report -> reported(report.target(), report.endpoints());
      case Command.ForgetTarget forget ->
          json.name("known").value(after.targets().find(forget.target()).isPresent());
      case Command.Freeze freeze -> frozen(freeze.held());
      case Command.Unfreeze unfreeze -> frozen(unfreeze.held());
      case Command.EnableAccess _, Command.DisableAccess _ -> access();
      case Command.GrantRole _, Command.RevokeRole _ -> access();
      case Command.AddToken _, Command.RevokeToken _ -> access();
      case Command.ForgetSource _, Command.Retire _ -> {}
      case Command _ -> zoneOfCommand();
    }
  }

  private void zoneOfCommand() throws IOException {
    for (RecordComponent component : command.getClass().getRecordComponents()) {
      if (component.getName().equals("zone")) {
        zone((DomainName) argument(component));
      }
    }
  }

  private void access() throws IOException {
    json.name("access_enabled").value(after.access().enabled());
    json.name("grants").value(after.access().grants().size());
    json.name("tokens").value(after.access().tokens().size());
  }

  private void plan(long generation) throws IOException {
    Optional<Plan> plan = after.plans().find(generation);
    if (plan.isPresent()) {
      json.name("plan").beginObject();
      json.name("generation").value(generation);
      json.name("status").value(status(plan.get()));
      json.endObject();
    }
  }

  private static String status(Plan plan) {
    return switch (plan) {
      case Plan.Open _ -> "open";
      case Plan.Sealed _ -> "sealed";
      case Plan.Cleaned _ -> "cleaned";
    };
  }

  /// Writes a plan that was just sealed in full.
  private void sealed(long generation) throws IOException {
    plan(generation);
    if (!events.isEmpty()
        && after.plans().find(generation).orElseThrow() instanceof Plan.Sealed sealed) {
      json.name("contents").beginObject();
      StateJson.contents(json, sealed.contents());
      json.endObject();
    }
  }

  /// The plans that were evicted.
  private void cleanedBeside() throws IOException {
    if (events.stream().anyMatch(CommandJson::isCleaned)) {
      cleaned();
    }
  }

  private static boolean isCleaned(Event event) {
    return event instanceof Event.PlanChanged(Plan.Cleaned _);
  }

  /// Cleanup has a reason to spare the plans of sources that `Store.tla` does not know.
  private void spared() throws IOException {
    if (outcome instanceof Outcome.CleanedUp cleanUp
        && cleanUp.spared().stream()
            .anyMatch(it ->
                it.because() == Outcome.Spared.WANTED
                    && after
                        .plans()
                        .find(it.generation())
                        .orElseThrow()
                        .origin()
                        .sourceFiles()
                        .isPresent())) {
      json.name("spares_plan_of_source").value(true);
    }
  }

  private void cleaned() throws IOException {
    json.name("cleaned").beginArray();
    for (Event event : events) {
      if (event instanceof Event.PlanChanged(Plan.Cleaned plan)) {
        json.value(plan.generation());
      }
    }
    json.endArray();
  }

  private void frozen(Command.Held held) throws IOException {
    switch (held) {
      case Command.Held.WholeStore() ->
          json.name("store_frozen").value(after.freezes().ofStore().isPresent());
      case Command.Held.WholeZone(DomainName zone) ->
          json.name("zone_frozen").value(after.freezes().ofZone(zone).isPresent());
      case Command.Held.Endpoints(var endpoints) -> frozen(endpoints);
    }
  }

  private void frozen(Collection<DomainName> endpoints) throws IOException {
    json.name("frozen");
    names(
        json,
        endpoints.stream().filter(owner -> after.freezes().ofEndpoint(owner).isPresent()).toList());
  }

  private void claimed(String name, long generation) throws IOException {
    Optional<ExternalProvider> target = after.targets().find(name);
    if (target.isPresent() && target.get().claims(generation, after.clock())) {
      json.name("claimed_until")
          .value(target.get().claims().get(generation).expiresAt().toString());
    }
  }

  private void reported(String name, List<DomainName> endpoints) throws IOException {
    Optional<ExternalProvider> target = after.targets().find(name);
    json.name("held").beginArray();
    for (DomainName owner : endpoints) {
      json.beginObject();
      json.name("owner").value(owner.toString());
      json.name("generation").value(target.map(known -> known.generationAt(owner)).orElse(0L));
      json.endObject();
    }
    json.endArray();
  }

  private void zone(DomainName name) throws IOException {
    Optional<Zone> zone = after.zones().find(name);
    json.name("zone").beginObject();
    json.name("zone").value(name.toString());
    json.name("exists").value(zone.isPresent());
    json.name("floor").value(zone.map(Zone::floor).orElseGet(() -> after.floorAt(name)));
    if (zone.isPresent()) {
      json.name("endpoints").value(zone.get().endpoints().size());
      json.name("history_limit").value(zone.get().settings().historyLimit());
    }
    json.endObject();
  }

  static void names(JsonWriter json, Collection<DomainName> names) throws IOException {
    json.beginArray();
    for (DomainName name : names) {
      json.value(name.toString());
    }
    json.endArray();
  }

  static void texts(JsonWriter json, Collection<String> texts) throws IOException {
    json.beginArray();
    for (String text : texts) {
      json.value(text);
    }
    json.endArray();
  }
}
