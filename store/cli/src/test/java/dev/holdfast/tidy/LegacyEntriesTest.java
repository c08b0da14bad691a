package dev.holdfast.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// Goal: the product uses the packages `legacy`, which serve only earlier releases, in few and
/// known places. New behaviour must not be built on them.
class LegacyEntriesTest {

  /// Each legacy class, and the classes outside those packages that use it.
  private static final String ENTRIES =
      """
      agents.legacy.EarlierPlanners: Proposer Reconciler
      agents.legacy.OldMarkerText: Markers
      protocol.legacy.BackendHealth: Facts
      protocol.legacy.DrainedNames: DrainTransitions Traits
      protocol.legacy.LiveDefinition: AnswerIndex AnswerWriter ChangeKind DefinitionFeed Proposals
      protocol.legacy.OldAuditTexts: AuditEntry Protocol
      protocol.legacy.OldCleanUp: CleanUpTransitions
      protocol.legacy.OldManualChanges: Provenances
      protocol.legacy.OldOrphanReports: CommandTable HeadMoves PlannerTransitions
      protocol.legacy.OldOrphanVotes: DriftScan HeadMoves LiveNames MissingNames
      protocol.legacy.OldPlanners: AlarmGate ChangeKind Edit EndpointStatus GuardCheck Proposals Provenances RatisReplica
      protocol.legacy.OldRefusalTexts: Protocol
      protocol.legacy.OldRollBacks: PlanChanges RollBackTransition
      protocol.legacy.OldVersionOrder: VersionOrder
      protocol.legacy.OldWriteRules: GuardCheck WriteGuards
      protocol.legacy.PlannersWithoutSource: HeadMoves
      protocol.legacy.Upgrade: Protocol
      server.legacy.OldAuditEntries: AuditMessages
      server.legacy.OldDrainCauses: DrainScan
      server.legacy.OldVerdicts: BackendVerdicts
      """;

  /// A stored value of endpoints and plans. All code that stores, measures or sends them names it.
  private static final String STORED_VALUE = "protocol.legacy.Pools";

  private static final Pattern LEGACY_CLASS =
      Pattern.compile("dev\\.holdfast\\.([.a-z]+\\.legacy\\.[A-Z]\\w*)");

  @Test
  void onlyTheListedClassesUseCodeForEarlierReleases() {
    Map<String, Set<String>> users = new TreeMap<>();
    for (SourceFile file : SourceTree.ofThisRepository().files()) {
      if (file.isMainJava()
          && file.path().startsWith("store")
          && !file.path().getParent().endsWith("legacy")) {
        String user = file.path().getFileName().toString().replace(".java", "");
        LEGACY_CLASS
            .matcher(file.text().replaceAll("//.*", ""))
            .results()
            .forEach(it -> users.computeIfAbsent(it.group(1), _ -> new TreeSet<>()).add(user));
      }
    }
    users.remove(STORED_VALUE);

    assertThat(
            users.entrySet().stream()
                .map(it -> it.getKey() + ": " + String.join(" ", it.getValue())))
        .containsExactlyElementsOf(ENTRIES.lines().toList());
  }
}
