package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.dns.text.TtlText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.record.ALabelForm;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.ImportZoneRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The form of a new zone. It gives the same zone as `holdfast zone create`.
final class NewZoneForm {

  private static final Pattern SEPARATORS = Pattern.compile("[\\s,]+");

  private NewZoneForm() {}

  /// The request of the API with the warnings of the record checks, or the problems of the form.
  static Map<String, ?> read(FormInput input, ImportTrial trial) throws IOException {
    Optional<DomainName> zone = input.read("zone", () -> zone(input.name("zone"), trial.caller()));
    Optional<List<String>> servers = input.read("servers", () -> servers(input.text("servers")));
    String address = input.text("mailbox").strip();
    Optional<String> mailbox =
        address.isEmpty() ? Optional.empty() : input.read("mailbox", () -> mailbox(address));
    String ttl = input.text("ttl").strip();
    Optional<Integer> seconds =
        input.read("ttl", () -> ttl.isEmpty() ? NewZone.TTL_SECONDS : TtlText.parse(ttl));
    if (input.hasProblems()) {
      return input.problems();
    }
    CreateZoneRequest.Builder request =
        NewZone.request(
            zone.orElseThrow().toString(), servers.orElseThrow(), seconds.orElseThrow());
    mailbox.ifPresent(request.getSoaBuilder()::setResponsibleMailbox);
    ImportZoneRequest.Builder asImport =
        ImportZoneRequest.newBuilder().setZone(request.getName()).setSoa(request.getSoa());
    asImport
        .addEndpointsBuilder()
        .setName(request.getName())
        .addAllRecordSets(request.getApexList());
    return Map.of("request", request.build(), "warnings", trial.warnings(asImport.build()));
  }

  private static DomainName zone(String text, Forms.Caller caller) {
    if (text.isEmpty()) {
      throw new InvalidRecordException("the name of the zone is missing");
    }
    DomainName zone = DomainName.of(text);
    if (caller.has(Role.READER, Area.zone(zone)) && caller.state().zones().find(zone).isPresent()) {
      throw new InvalidRecordException("the zone %s exists already".formatted(zone));
    }
    return zone;
  }

  private static List<String> servers(String text) {
    List<String> servers =
        SEPARATORS
            .splitAsStream(text)
            .filter(word -> !word.isEmpty())
            .map(NewZoneForm::name)
            .distinct()
            .toList();
    if (servers.isEmpty()) {
      throw new InvalidRecordException("a zone needs at least one name server");
    }
    return servers;
  }

  /// Only the domain of an email address can have A-labels.
  static String mailbox(String address) {
    int domain = address.indexOf('@') + 1;
    return qualified(
        ValueReview.mailbox(
            address.substring(0, domain) + ALabelForm.orUnchanged(address.substring(domain))));
  }

  static String name(String text) {
    return qualified(ALabelForm.orUnchanged(text));
  }

  private static String qualified(String text) {
    return DomainName.of(ValueReview.typed(RecordType.NS, text)).toString();
  }
}
