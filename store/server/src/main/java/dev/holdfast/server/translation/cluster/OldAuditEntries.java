package dev.holdfast.server.translation.cluster;

import dev.holdfast.format.Legacy;
import dev.holdfast.v1.AuditEntry;
import java.util.Set;

/// Audit entries from before format 6. They have nothing but text, whose wording is fixed for good.
@Legacy
final class OldAuditEntries {

  private static final Set<String> DIRECT = Set.of("PutRecordSets", "DeleteRecordSets");
  private static final Set<String> ENACTING = Set.of("EnactPlan", "ImportZone");
  private static final String PLAN = "plan ";

  private OldAuditEntries() {}

  /// Sets the fields that later entries store. The result of a command that found nothing to change
  /// begins with its count.
  static void addFacts(AuditEntry.Builder message) {
    boolean isEnacting = ENACTING.contains(message.getCommand());
    boolean hasCount = isEnacting || DIRECT.contains(message.getCommand());
    message.setUnchanged(
        !message.getAccepted() || hasCount && message.getResult().startsWith("0 "));
    for (String subject : message.getSubjectsList()) {
      if (isEnacting && subject.startsWith(PLAN)) {
        message.setEnactedPlan(Long.parseLong(subject.substring(PLAN.length())));
      }
    }
  }
}
