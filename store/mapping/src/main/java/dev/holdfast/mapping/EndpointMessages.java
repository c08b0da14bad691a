package dev.holdfast.mapping;

import dev.holdfast.contract.Limits;
import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.endpoint.Change;
import dev.holdfast.endpoint.Live;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordSets;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.ChangeCause;
import dev.holdfast.v1.LiveEndpoint;
import dev.holdfast.v1.PlannedEndpoint;
import dev.holdfast.wanted.Definition;
import dev.holdfast.wanted.Intent;
import dev.holdfast.wanted.Pools;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Converts planned endpoints to messages and back, and live endpoints to messages.
public final class EndpointMessages {

  private EndpointMessages() {}

  public static LiveEndpoint live(DomainName zone, DomainName owner, Live live) {
    return live(zone, owner, live, type -> true);
  }

  /// @param types only record sets of these types are included
  public static LiveEndpoint live(
      DomainName zone, DomainName owner, Live live, Predicate<RecordType> types) {
    Change change = live.change();
    String name = owner.toString();
    return LiveEndpoint.newBuilder()
        .setName(name)
        .setGeneration(live.generation())
        .setFence(live.fence() < live.generation() ? live.fence() : 0)
        .addAllRecordSets(RecordSetMessages.messages(name, live.contents(), types))
        .setZone(zone.toString())
        .setRevision(change.revision())
        .setAuthor(change.author())
        .setReason(change.reason())
        .setCause(
            change
                .cause()
                .map(EndpointMessages::cause)
                .orElse(ChangeCause.CHANGE_CAUSE_UNSPECIFIED))
        .setEnactedAt(TimeMessages.message(change.at()))
        .build();
  }

  public static LiveEndpoint with(LiveEndpoint endpoint, Definition definition) {
    return definition.isEmpty()
        ? endpoint
        : endpoint.toBuilder().setDefinition(DefinitionMessages.message(definition)).build();
  }

  public static ChangeCause cause(Change.Cause cause) {
    return switch (cause) {
      case UNDO -> ChangeCause.CHANGE_CAUSE_UNDO;
      case HEALTH -> ChangeCause.CHANGE_CAUSE_HEALTH;
      case DRAIN -> ChangeCause.CHANGE_CAUSE_DRAIN;
      case UNDRAIN -> ChangeCause.CHANGE_CAUSE_UNDRAIN;
      case DRAIN_EXPIRY -> ChangeCause.CHANGE_CAUSE_DRAIN_EXPIRY;
      case ALIAS -> ChangeCause.CHANGE_CAUSE_ALIAS;
    };
  }

  /// An endpoint whose zone was deleted at `revision`; it has no answers.
  ///
  /// @param last the generation of its last answers
  public static LiveEndpoint gone(DomainName zone, DomainName owner, long last, long revision) {
    return LiveEndpoint.newBuilder()
        .setName(owner.toString())
        .setGeneration(last)
        .setZone(zone.toString())
        .setRevision(revision)
        .build();
  }

  /// Only which endpoint it is.
  public static LiveEndpoint name(DomainName zone, DomainName owner) {
    return LiveEndpoint.newBuilder().setName(owner.toString()).setZone(zone.toString()).build();
  }

  /// An endpoint for a request. Its record sets do not repeat its name, so that more fit in a
  /// chunk.
  public static PlannedEndpoint planned(DomainName owner, RecordSets contents) {
    return builder(owner, contents).build();
  }

  /// An endpoint for a request, with its pools or its definition.
  public static PlannedEndpoint planned(Command.Desired desired) {
    PlannedEndpoint.Builder message = builder(desired.owner(), desired.contents());
    desired.pools().map(PoolMessages::messages).ifPresent(message::addAllPools);
    desired.intent().ifPresent(intent -> addIntent(message, intent));
    return message.build();
  }

  /// An endpoint for a response, in which each record set has its name.
  public static PlannedEndpoint plannedWithNames(
      DomainName owner, RecordSets contents, Intent intent) {
    String name = owner.toString();
    PlannedEndpoint.Builder message =
        PlannedEndpoint.newBuilder()
            .setName(name)
            .addAllRecordSets(RecordSetMessages.messages(name, contents, _ -> true));
    addIntent(message, intent);
    return message.build();
  }

  private static PlannedEndpoint.Builder builder(DomainName owner, RecordSets contents) {
    PlannedEndpoint.Builder message = PlannedEndpoint.newBuilder().setName(owner.toString());
    contents.forEach(set -> message.addRecordSets(RecordSetMessages.message("", set)));
    return message;
  }

  private static void addIntent(PlannedEndpoint.Builder message, Intent intent) {
    message.setEndsHandEdit(intent.endsHandEdit());
    intent.keptTypes().forEach(type -> message.addKeptTypes(TypeText.print(type)));
    if (!intent.definition().isEmpty()) {
      message.setDefinition(DefinitionMessages.message(intent.definition()));
    }
  }

  /// Reads the endpoints of a request with their pools and definitions.
  public static List<Command.Desired> desired(List<PlannedEndpoint> messages) {
    List<Command.Desired> endpoints = endpoints(messages);
    Map<dev.holdfast.v1.Definition, Definition> known = new HashMap<>();
    for (int i = 0; i < endpoints.size(); i++) {
      PlannedEndpoint message = messages.get(i);
      Command.Desired plain = endpoints.get(i);
      Field field = Field.of("endpoints").at(i);
      Optional<Pools> pools =
          message.getPoolsCount() == 0
              ? Optional.empty()
              : Optional.of(PoolMessages.pools(field.child("pools"), message.getPoolsList()));
      endpoints.set(
          i,
          field.read(() ->
              new Command.Desired(
                  plain.owner(),
                  plain.contents(),
                  pools,
                  Optional.of(intent(field, message, known)))));
    }
    return endpoints;
  }

  /// Reads only the names and record sets of the endpoints of a request.
  public static List<Command.Desired> endpoints(List<PlannedEndpoint> messages) {
    Field field = Field.of("endpoints");
    field.count(messages.size(), 1, Integer.MAX_VALUE, "endpoints");
    List<Command.Desired> endpoints = new ArrayList<>(messages.size());
    for (int i = 0; i < messages.size(); i++) {
      endpoints.add(endpoint(field.at(i), messages.get(i)));
    }
    return endpoints;
  }

  private static Command.Desired endpoint(Field field, PlannedEndpoint message) {
    DomainName owner = Names.endpoint(field.child("name"), message.getName());
    return new Command.Desired(
        owner,
        RecordSetMessages.contents(field.child("record_sets"), owner, message.getRecordSetsList()));
  }

  /// @param known the definitions read so far; many names of a plan have the same one
  private static Intent intent(
      Field field, PlannedEndpoint message, Map<dev.holdfast.v1.Definition, Definition> known) {
    if (!message.hasDefinition()
        && message.getKeptTypesCount() == 0
        && !message.getEndsHandEdit()) {
      return Intent.NONE;
    }
    Definition definition =
        known.computeIfAbsent(
            message.getDefinition(),
            it -> DefinitionMessages.definition(field.child("definition"), it));
    Field kept = field.child("kept_types");
    kept.count(message.getKeptTypesCount(), 0, Limits.RECORD_SETS_PER_ENDPOINT, "entries");
    return new Intent(
        definition,
        kept.each(message.getKeptTypesList(), RecordSetMessages::type),
        message.getEndsHandEdit());
  }
}
