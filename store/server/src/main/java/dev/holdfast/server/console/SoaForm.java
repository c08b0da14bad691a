package dev.holdfast.server.console;

import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.dns.text.TtlText;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.SoaMessages;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.server.read.Lookups;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.Soa;
import dev.holdfast.zone.Zone;
import io.grpc.Status;
import java.io.IOException;
import java.util.Map;
import java.util.function.IntConsumer;

/// The form of a zone's SOA record. It gives the same request as `holdfast zone set-soa`.
final class SoaForm {

  private SoaForm() {}

  /// The request of the API, or the problems of the form.
  ///
  /// @throws io.grpc.StatusRuntimeException if the store would refuse the request
  static Map<String, ?> read(FormInput input, ImportTrial trial) throws IOException {
    DomainName apex = Names.read(Field.of("zone"), input.text("zone"));
    trial.caller().require(Role.OPERATOR, Area.zone(apex));
    Zone zone = Lookups.zone(trial.caller().state(), apex);
    if (zone.signing().isEmpty() && zone.contents(apex).has(RecordType.RRSIG)) {
      throw Status.FAILED_PRECONDITION
          .withDescription(SoaMessages.signedElsewhere(apex.toString()))
          .asRuntimeException();
    }
    Soa.Builder soa = Soa.newBuilder();
    input
        .read("primaryNameServer", () -> NewZoneForm.name(input.text("primaryNameServer").strip()))
        .ifPresent(soa::setPrimaryNameServer);
    input
        .read(
            "responsibleMailbox",
            () -> NewZoneForm.mailbox(input.text("responsibleMailbox").strip()))
        .ifPresent(soa::setResponsibleMailbox);
    time(input, "refreshSeconds", soa::setRefreshSeconds);
    time(input, "retrySeconds", soa::setRetrySeconds);
    time(input, "expireSeconds", soa::setExpireSeconds);
    time(input, "minimumSeconds", soa::setMinimumSeconds);
    time(input, "ttlSeconds", soa::setTtlSeconds);
    if (input.hasProblems()) {
      return input.problems();
    }
    ImportZoneRequest request =
        ImportZoneRequest.newBuilder()
            .setZone(apex.toString())
            .setSoa(soa)
            .setSerial(zone.serial().bits())
            .addEndpoints(SoaMessages.placeholder(apex.toString()))
            .build();
    return Map.of("request", request, "warnings", trial.warnings(request));
  }

  private static void time(FormInput input, String field, IntConsumer seconds) {
    input.read(field, () -> TtlText.parse(input.text(field).strip())).ifPresent(seconds::accept);
  }
}
