package dev.holdfast.tidy;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import dev.holdfast.format.Legacy;
import dev.holdfast.protocol.state.Rules;
import dev.holdfast.testing.CodeRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;

/// Goal: the compiled code has the structure that `docs/architecture.md` describes.
class ArchitectureTest {

  /// Each module may use only the modules after its colon.
  private static final String MODULES =
      """
      grpc-api:
      store/process:
      store/protocol:
      store/dns: grpc-api store/protocol
      store/mapping: grpc-api store/protocol store/dns
      store/replica: grpc-api store/process store/protocol
      store/server: grpc-api store/process store/protocol store/dns store/mapping store/replica
      store/agents: grpc-api store/protocol store/dns store/mapping
      store/commands: grpc-api store/process store/protocol store/dns store/mapping store/replica \
      store/server store/agents
      store/lab: store/process
      store/testing: store/process store/lab
      spec: store/process store/protocol
      chaos: grpc-api store/process store/protocol store/dns store/mapping store/replica \
      store/server store/agents store/commands store/lab spec
      store/cli: grpc-api store/process store/protocol store/dns store/mapping store/commands store/lab spec chaos
      """;

  /// The packages of every other module can be read one after another.
  private static final Set<String> MODULES_WITH_CYCLES =
      Set.of("store/replica", "store/commands", "chaos");

  /// Each package of the state machine may use only those before it.
  private static final List<String> PROTOCOL_PACKAGES =
      List.of(
          "state",
          "core",
          "delta",
          "verdicts",
          "selection",
          "write",
          "refresh",
          "sources",
          "plans",
          "traits",
          "controls",
          "undo",
          "zones",
          "reports");

  /// The values that stand for the variables of `Holdfast.tla`. All other packages belong to
  /// features.
  private static final String[] USED_BY_CORE = {
    "java..",
    "dev.holdfast.collection",
    "dev.holdfast.record",
    "dev.holdfast.wanted",
    "dev.holdfast.endpoint",
    "dev.holdfast.zone",
    "dev.holdfast.plan",
    "dev.holdfast.protocol.state",
    "dev.holdfast.protocol.core"
  };

  /// Each class that serves only earlier releases, and the other classes that use it. New behaviour
  /// must not be built on them.
  private static final String LEGACY_ENTRIES =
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
  private static final String STORED_LEGACY_VALUE = "Pools";

  private static final DescribedPredicate<JavaClass> BREACHES =
      JavaClass.Predicates.equivalentTo(Breaches.class);

  private static JavaClasses product;

  @BeforeAll
  static void readClasses() {
    product =
        CodeRules.read(
            modules().keySet().stream()
                .map(ArchitectureTest::classesOf)
                .map(SourceTree.repository()::resolve)
                .toList());
  }

  /// Other tests run in this JVM afterwards, and need the heap.
  @AfterAll
  static void releaseClasses() {
    product = null;
  }

  @Test
  void everyModuleWithMainCodeIsListed() throws IOException {
    Path root = SourceTree.repository();
    try (Stream<Path> top = Files.list(root);
        Stream<Path> store = Files.list(root.resolve("store"))) {
      assertThat(
              Stream.concat(top, store)
                  .filter(it -> Files.exists(it.resolve("src/main/java")))
                  .map(it -> root.relativize(it).toString()))
          .containsExactlyInAnyOrderElementsOf(modules().keySet());
    }
  }

  @Test
  void modulesUseOnlyTheModulesBelowThem() {
    modules().forEach((module, allowed) -> usesOnly(module, allowed).check(classesIn(module)));

    assertThatThrownBy(
            () -> usesOnly("store/dns", List.of("store/protocol")).check(classesIn("store/dns")))
        .hasMessageContaining("dev.holdfast.contract");
  }

  @Test
  void thePackagesOfAModuleHaveNoCycles() {
    ArchRule noCycles = slices().matching("dev.holdfast.(**)").should().beFreeOfCycles();
    for (String module : modules().keySet()) {
      if (!MODULES_WITH_CYCLES.contains(module)) {
        noCycles.check(classesIn(module));
      }
    }

    assertThatThrownBy(() -> noCycles.check(classesIn("store/replica")))
        .hasMessageContaining("Cycle detected");
  }

  @Test
  void thePackagesOfTheStateMachineUseOnlyThoseBeforeThem() {
    JavaClasses protocol = classesIn("store/protocol");
    List<String> packages =
        PROTOCOL_PACKAGES.stream().map(it -> "dev.holdfast.protocol." + it).toList();
    classes()
        .that()
        .resideInAPackage("dev.holdfast.protocol.*..")
        .should()
        .resideInAnyPackage(packages.toArray(String[]::new))
        .check(protocol);
    for (int layer = 0; layer < packages.size(); layer++) {
      noClasses()
          .that()
          .resideInAPackage(packages.get(layer))
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(packages.subList(layer + 1, packages.size()).toArray(String[]::new))
          .check(protocol);
    }
  }

  @Test
  void theCoreUsesNoFeatureNoFormatAndNoLegacyClass() {
    isFreeOfFeatures("dev.holdfast.protocol.core").check(product);

    assertThatThrownBy(() -> isFreeOfFeatures("dev.holdfast.protocol.write").check(product))
        .hasMessageContainingAll(
            "dev.holdfast.format.Feature",
            "dev.holdfast.protocol.state.Rules.format()",
            "dev.holdfast.wanted.Pools",
            "dev.holdfast.freeze.Freeze");
  }

  @Test
  void onlyTheListedClassesUseCodeForEarlierReleases() {
    Map<String, Set<String>> users = new TreeMap<>();
    for (JavaClass legacy : product.that(describe("are legacy", ArchitectureTest::isLegacy))) {
      for (Dependency use : legacy.getDirectDependenciesToSelf()) {
        JavaClass user = use.getOriginClass();
        if (!isLegacy(user) && isShippedInStore(user)) {
          users
              .computeIfAbsent(outermost(legacy).getSimpleName(), _ -> new TreeSet<>())
              .add(outermost(user).getSimpleName());
        }
      }
    }
    users.remove(STORED_LEGACY_VALUE);

    assertThat(
            users.entrySet().stream()
                .map(it -> it.getKey() + ": " + String.join(" ", it.getValue())))
        .containsExactlyElementsOf(LEGACY_ENTRIES.lines().toList());
  }

  /// `NameConditions` compares tables that are no part of the state. `ProofChain` compares two
  /// versions of one zone, of which a transfer may have reconstructed one. The comparisons of
  /// `store/replica` define stored data and heap estimates, or write traces.
  @Test
  void followersOfTheStateLearnItsChangesFromTheDelta() {
    ArchRule rule =
        noClasses()
            .that()
            .haveNameNotMatching(".*\\.(NameConditions|ProofChain)")
            .should()
            .accessTargetWhere(
                describe("differences of two tables", it -> it.getName().equals("differences")))
            .because(
                "a follower that does not use StateDelta or ZonesDelta misses new kinds of change");
    rule.check(classesIn("store/dns"));
    rule.check(classesIn("store/server"));

    assertThatThrownBy(() -> rule.check(classesIn("store/protocol")))
        .hasMessageContaining("ZonesDelta.java");
  }

  /// The tests are read one module at a time, because all of them together would fill the heap.
  @Test
  void onlyOneModuleStartsProcessesAndNoTestCanSkipItself() {
    CodeRules.ONE_WAY_TO_START_PROCESSES.check(product);
    CodeRules.NO_SKIPPED_TESTS.check(product);
    for (String module : modules().keySet()) {
      Path directory = SourceTree.repository().resolve(module + "/target/test-classes");
      JavaClasses tests = CodeRules.read(List.of(directory)).that(DescribedPredicate.not(BREACHES));
      CodeRules.ONE_WAY_TO_START_PROCESSES.check(tests);
      CodeRules.NO_SKIPPED_TESTS.check(tests);
    }
  }

  @Test
  void theRulesForTestsFindTheirBreaches() {
    JavaClasses breaches = new ClassFileImporter().importClasses(Breaches.class);

    assertThatThrownBy(() -> CodeRules.ONE_WAY_TO_START_PROCESSES.check(breaches))
        .hasMessageContainingAll("ProcessBuilder.start", "Runtime.exec(");
    assertThatThrownBy(() -> CodeRules.NO_SKIPPED_TESTS.check(breaches))
        .hasMessageContainingAll("api.Disabled>", "Assumptions.assumeTrue");
  }

  private static ArchRule usesOnly(String module, List<String> allowed) {
    List<String> others =
        modules().keySet().stream()
            .filter(it -> !it.equals(module) && !allowed.contains(it))
            .map(ArchitectureTest::classesOf)
            .toList();
    return noClasses()
        .should()
        .dependOnClassesThat(
            describe(
                "are in another module than " + module + " and " + allowed,
                it -> others.stream().anyMatch(other -> CodeRules.isIn(it, other))));
  }

  private static ArchRule isFreeOfFeatures(String javaPackage) {
    return classes()
        .that()
        .resideInAPackage(javaPackage)
        .should()
        .onlyDependOnClassesThat(
            resideInAnyPackage(USED_BY_CORE)
                .and(describe("are not @Legacy", it -> !isLegacy(it)))
                .and(describe("do not hold the format", it -> !it.isEquivalentTo(Rules.class))))
        .because("features belong behind the core's interfaces, such as WriteRules");
  }

  private static Map<String, List<String>> modules() {
    Map<String, List<String>> modules = new TreeMap<>();
    MODULES
        .lines()
        .map(line -> List.of(line.split(":? |:$", 0)))
        .forEach(words -> modules.put(words.getFirst(), words.subList(1, words.size())));
    return modules;
  }

  private static String classesOf(String module) {
    return module + "/target/classes";
  }

  private static JavaClasses classesIn(String module) {
    return product.that(describe("are in " + module, it -> CodeRules.isIn(it, classesOf(module))));
  }

  /// Tests, models and simulations may use the code for earlier releases freely.
  private static boolean isShippedInStore(JavaClass type) {
    return !CodeRules.isIn(type, classesOf("spec")) && !CodeRules.isIn(type, classesOf("chaos"));
  }

  private static boolean isLegacy(JavaClass type) {
    return outermost(type).isAnnotatedWith(Legacy.class);
  }

  private static JavaClass outermost(JavaClass type) {
    return type.getEnclosingClass().map(ArchitectureTest::outermost).orElse(type);
  }

  /// This code never runs. It shows that the rules for tests can fail.
  static final class Breaches {

    @Disabled
    List<Process> breakRules(String[] command) throws IOException {
      Assumptions.assumeTrue(command.length > 0);
      return List.of(new ProcessBuilder(command).start(), Runtime.getRuntime().exec(command));
    }
  }
}
