package dev.holdfast.protocol.traits;

import static dev.holdfast.protocol.state.AuditEntry.few;

import dev.holdfast.protocol.state.Command;
import dev.holdfast.protocol.state.KeyChange;
import dev.holdfast.record.DomainName;
import dev.holdfast.source.Offer;
import java.util.List;
import java.util.stream.Stream;

/// Builds the column [Traits#subjects].
final class Subjects {

  private Subjects() {}

  static List<String> about(Object... all) {
    return few(List.of(all), Object::toString);
  }

  static String plan(long generation) {
    return "plan " + generation;
  }

  static List<String> of(Command.Selection selection) {
    return switch (selection) {
      case Command.Selection.Endpoints(var endpoints) -> few(endpoints, DomainName::toString);
      case Command.Selection.LiveFrom(long generation) ->
          about("all names live from plan " + generation);
    };
  }

  static List<String> of(Command.Held held) {
    return switch (held) {
      case Command.Held.WholeStore() -> about("the store");
      case Command.Held.WholeZone(DomainName zone) -> about("zone " + zone);
      case Command.Held.Endpoints(var endpoints) -> few(endpoints, DomainName::toString);
    };
  }

  static List<String> of(Command.EnactPlan enact) {
    return about(
        plan(enact.generation()),
        enact.wantedOnly() ? "its remaining names" : scope(enact.scope()));
  }

  static List<String> of(Command.DeleteRecordSets delete) {
    return few(
        delete.deletions(), one -> one.owner() + one.type().map(type -> " " + type).orElse(""));
  }

  static List<String> of(Command.Transact transact) {
    return few(
        Stream.concat(transact.then().owners(), transact.otherwise().owners()).distinct().toList(),
        DomainName::toString);
  }

  static List<String> of(Command.ReportEnactment report) {
    return about(
        "target " + report.target(), plan(report.generation()), names(report.endpoints().size()));
  }

  static List<String> of(Offer offer) {
    return about(
        "source " + offer.source(),
        offer.checkout().text(offer.zones().stream().anyMatch(Offer.OfZone::isEdited)));
  }

  static List<String> of(Command.AcceptVersions accept) {
    return few(
        accept.versions(),
        it ->
            "source %s in zone %s at %s"
                .formatted(accept.source(), it.zone(), it.version().text()));
  }

  static List<String> of(Command.ForgetSource forget) {
    return about(
        "source " + forget.source() + forget.zone().map(zone -> " in zone " + zone).orElse(""));
  }

  static List<String> of(Command.Drain drain) {
    return about(Stream.concat(drain.networks().stream(), drain.scopes().stream()).toArray());
  }

  static List<String> of(Command.GiveBack give) {
    return give.plan() > 0 ? about(plan(give.plan())) : few(give.names(), DomainName::toString);
  }

  static List<String> of(KeyChange keys) {
    return keys instanceof KeyChange.EncryptToken encrypt
        ? about("token " + encrypt.token())
        : about("zone " + ((KeyChange.OfZone) keys).zone());
  }

  private static String scope(Command.Scope scope) {
    return switch (scope) {
      case Command.Scope.All() -> "all its names";
      case Command.Scope.Named(var endpoints) -> names(endpoints.size());
    };
  }

  private static String names(int count) {
    return count + (count == 1 ? " name" : " names");
  }
}
