package dev.holdfast.server.translation.cluster;

import dev.holdfast.contract.TimeMessages;
import dev.holdfast.dns.text.TypeText;
import dev.holdfast.mapping.EndpointMessages;
import dev.holdfast.protocol.state.AuditEntry.Facts;
import dev.holdfast.protocol.state.Refusal;
import dev.holdfast.server.translation.refusal.RefusalText;
import dev.holdfast.server.translation.refusal.Refusals;
import dev.holdfast.v1.AuditEntry;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Entries of the audit log as messages.
public final class AuditMessages {

  private static final Logger LOG = LoggerFactory.getLogger(AuditMessages.class);

  /// The commands whose subjects are record sets, with the type as a number where the state machine
  /// has no mnemonic for it.
  private static final Set<String> OF_RECORD_SETS = Set.of("PutRecordSets", "DeleteRecordSets");

  private AuditMessages() {}

  /// An entry that cannot be put into words is sent as it is stored, with a note, because a failure
  /// would end every stream that covers the entry.
  public static AuditEntry entry(dev.holdfast.protocol.state.AuditEntry entry) {
    return builder(entry).build();
  }

  /// Like [#entry], for the journal to add to.
  public static AuditEntry.Builder builder(dev.holdfast.protocol.state.AuditEntry entry) {
    try {
      AuditEntry.Builder message = stored(entry);
      if (OF_RECORD_SETS.contains(entry.command())) {
        message
            .clearSubjects()
            .addAllSubjects(entry.subjects().stream().map(TypeText::withMnemonics).toList());
      }
      entry
          .facts()
          .ifPresentOrElse(facts -> add(facts, message), () -> OldAuditEntries.addFacts(message));
      return message;
    } catch (RuntimeException failure) {
      LOG.error("Audit entry {} cannot be shown in full", entry.sequence(), failure);
      return stored(entry)
          .addAllRefusals(
              entry.facts().map(Facts::refusals).orElse(List.of()).stream()
                  .map(Object::toString)
                  .toList())
          .setResult(entry.result() + "; this entry cannot be shown in full, see the node's log");
    }
  }

  private static AuditEntry.Builder stored(dev.holdfast.protocol.state.AuditEntry entry) {
    return AuditEntry.newBuilder()
        .setSequence(entry.sequence())
        .setAt(TimeMessages.message(entry.at()))
        .setRevision(entry.revision())
        .setCaller(entry.caller())
        .setReason(entry.reason())
        .setCommand(entry.command())
        .addAllSubjects(entry.subjects())
        .setAccepted(entry.accepted())
        .setResult(entry.result())
        .addAllRefusals(entry.refusals());
  }

  private static void add(Facts facts, AuditEntry.Builder message) {
    for (Refusal refusal : facts.refusals()) {
      message
          .addRefusals(RefusalText.withoutNextStep(refusal))
          .addRefusalDetails(Refusals.message(refusal));
    }
    int more = facts.refusalCount() - facts.refusals().size();
    if (more > 0) {
      message.addRefusals("and %d more".formatted(more));
    }
    facts.causes().forEach(cause -> message.addCauses(EndpointMessages.cause(cause)));
    message.setUnchanged(!facts.changed()).setEnactedPlan(facts.enactedPlan());
  }
}
