package dev.holdfast.server.console;

import dev.holdfast.dns.text.TtlText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.mapping.NewZone;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.InvalidRecordException;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// The form of a new zone. It gives the same zone as `holdfast zone create`.
final class NewZoneForm {

  private static final Pattern SEPARATORS = Pattern.compile("[\\s,]+");

  private NewZoneForm() {}

  /// The request of the API, or the problems of the form.
  static Map<String, ?> read(FormInput input) {
    Optional<DomainName> zone = input.read("zone", () -> zone(input.text("zone").strip()));
    Optional<List<String>> servers = input.read("servers", () -> servers(input.text("servers")));
    String address = input.text("mailbox").strip();
    Optional<String> mailbox =
        address.isEmpty()
            ? Optional.empty()
            : input.read("mailbox", () -> name(ValueReview.mailbox(address)));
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
    return Map.of("request", request.build());
  }

  private static DomainName zone(String text) {
    if (text.isEmpty()) {
      throw new InvalidRecordException("the name of the zone is missing");
    }
    return DomainName.of(text);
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

  private static String name(String text) {
    return DomainName.of(ValueReview.typed(RecordType.NS, text)).toString();
  }
}
