package dev.holdfast.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/// Goal: the product uses the classes marked `@Legacy`, which serve only earlier releases, in few
/// and known places. New behaviour must not be built on them.
class LegacyEntriesTest {

  /// Each legacy class, and the other classes that use it.
  private static final String ENTRIES =
      """
      DrainedNames: DrainTransitions Traits
      EarlierPlanners: Proposer Reconciler
      LiveDefinition: AnswerIndex AnswerWriter ChangeKind DefinitionFeed NextEndpoint
      OldAuditEntries: AuditMessages
      OldAuditTexts: AuditEntry Auditing
      OldCleanUp: KeepRuleList
      OldDrainCauses: DrainScan
      OldManualChanges: Provenances
      OldMarkerText: Markers
      OldOrphanReports: CommandTable HeadMoves PlannerTransitions
      OldOrphanVotes: DriftScan HeadMoves LiveNames MissingNames
      OldPlanChanges: PlanChanges
      OldPlannerStatus: EndpointStatus
      OldPlanners: AlarmGate ChangeKind EndpointStatus GuardCheck NextEndpoint PlanMerge Provenances RatisReplica
      OldRefusalTexts: Auditing Protocol
      OldRollBacks: RollBackTransition
      OldVerdicts: BackendVerdicts
      OldVersionOrder: VersionOrder
      OldWriteRules: GuardCheck WriteGuards
      PlannersWithoutSource: HeadMoves
      Upgrade: Protocol
      """;

  /// A stored value of endpoints and plans. All code that stores, measures or sends them names it.
  private static final String STORED_VALUE = "Pools";

  @Test
  void onlyTheListedClassesUseCodeForEarlierReleases() {
    Map<Boolean, List<SourceFile>> byMark =
        SourceTree.ofThisRepository().files().stream()
            .filter(file -> file.isMainJava() && file.path().startsWith("store"))
            .collect(Collectors.partitioningBy(file -> file.text().contains("\n@Legacy\n")));
    Map<String, Set<String>> users = new TreeMap<>();
    for (SourceFile legacy : byMark.get(true)) {
      for (SourceFile file : byMark.get(false)) {
        if (uses(file, legacy)) {
          users.computeIfAbsent(className(legacy), _ -> new TreeSet<>()).add(className(file));
        }
      }
    }
    users.remove(STORED_VALUE);

    assertThat(
            users.entrySet().stream()
                .map(it -> it.getKey() + ": " + String.join(" ", it.getValue())))
        .containsExactlyElementsOf(ENTRIES.lines().toList());
  }

  private static boolean uses(SourceFile file, SourceFile legacy) {
    String name = className(legacy);
    if (!file.text().contains(name)) {
      return false;
    }
    Path directory = legacy.path().getParent();
    String reference =
        file.path().getParent().equals(directory) ? name : directory.getFileName() + "." + name;
    return Pattern.compile("\\b" + Pattern.quote(reference) + "\\b")
        .matcher(file.text().replaceAll("//.*", ""))
        .find();
  }

  private static String className(SourceFile file) {
    return file.path().getFileName().toString().replace(".java", "");
  }
}
