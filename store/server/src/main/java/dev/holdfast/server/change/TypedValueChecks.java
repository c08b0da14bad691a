package dev.holdfast.server.change;

import com.google.protobuf.Message;
import dev.holdfast.dns.review.Check;
import dev.holdfast.dns.review.TextChecks;
import dev.holdfast.dns.review.Warning;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.dns.text.ValueReview;
import dev.holdfast.protocol.state.Outcome;
import dev.holdfast.record.DomainName;
import dev.holdfast.record.RecordType;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.RecordSet;
import dev.holdfast.v1.Soa;
import dev.holdfast.v1.TransactRequest;
import java.util.List;
import java.util.function.Consumer;

/// Checks the values of a valid request as they were typed, which its command no longer shows.
final class TypedValueChecks {

  private TypedValueChecks() {}

  static void check(Message request, Outcome outcome, Warnings warnings) {
    switch (request) {
      case PutRecordSetsRequest put -> check(put.getRecordSetsList(), "", warnings);
      case TransactRequest it when outcome instanceof Outcome.Transacted made ->
          check((made.held() ? it.getThen() : it.getOtherwise()).getPutList(), "", warnings);
      case CreateZoneRequest zone -> {
        check(zone.getApexList(), zone.getName(), warnings);
        check(zone.getSoa(), warnings);
      }
      default -> {
        // Other requests have no values.
      }
    }
  }

  /// @param apex the name of the record sets that have none
  private static void check(List<RecordSet> sets, String apex, Warnings warnings) {
    for (RecordSet set : sets) {
      RecordType type = TypeText.parse(set.getType());
      if (type.isAddress() && set.getTtlSeconds() > 0) {
        continue;
      }
      DomainName owner = DomainName.ofEndpoint(set.getName().isEmpty() ? apex : set.getName());
      if (set.getTtlSeconds() == 0) {
        warnings.add(
            Warning.of(
                Check.ZERO_TTL,
                owner,
                type,
                "",
                "%s %s: the TTL is 0 or missing, so no resolver caches these records",
                owner,
                TypeText.print(type)));
      }
      Consumer<String> check = value -> TextChecks.checkTyped(owner, type, value, warnings::add);
      set.getValuesList().forEach(check);
      set.getVariantsList().forEach(variant -> variant.getValuesList().forEach(check));
    }
  }

  static void check(Soa soa, Warnings warnings) {
    String given = soa.getResponsibleMailbox();
    String meant = ValueReview.mailbox(given);
    if (!meant.equals(given)) {
      warnings.add(
          Check.MAILBOX_WITH_AT,
          List.of(
              "Warning: the mailbox '%s' is stored with its @. In an SOA record, this address is written '%s'."
                  .formatted(given, meant)));
    }
  }
}
