package dev.holdfast.testing;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.lang.ArchRule;
import java.nio.file.Path;
import java.util.Collection;

/// The ArchUnit rules that hold for tests too. `ArchitectureTest` applies them to all modules but
/// `store/browser`, which is built later and applies them by itself.
public final class CodeRules {

  public static final ArchRule ONE_WAY_TO_START_PROCESSES =
      noClasses()
          .that(
              describe(
                  "are outside the main code of store/process",
                  (JavaClass it) -> !isIn(it, "store/process/target/classes")))
          .should()
          .dependOnClassesThat()
          .haveFullyQualifiedName("java.lang.ProcessBuilder")
          .orShould()
          .accessTargetWhere(
              describe(
                  "Runtime.exec",
                  it ->
                      it.getName().equals("exec")
                          && it.getTargetOwner().isEquivalentTo(Runtime.class)))
          .because(
              "dev.holdfast.process.Program handles output, signals and interrupts in one way");

  public static final ArchRule NO_SKIPPED_TESTS =
      noClasses()
          .should()
          .dependOnClassesThat()
          .haveNameMatching(
              "org\\.(junit\\.jupiter\\.api\\.(Disabled|Assumptions|condition\\..*)|assertj\\.core\\.api\\.Assumptions)")
          .because("a test that skips itself looks green while it proves nothing");

  private CodeRules() {}

  /// Reads the class files in `directories`, except for those that `protoc` has generated for the
  /// API.
  public static JavaClasses read(Collection<Path> directories) {
    return ArchConfiguration.withThreadLocalScope(configuration -> {
      // The rules need only the names of library classes, and reading those would take longer than
      // all the rest.
      configuration.setResolveMissingDependenciesFromClassPath(false);
      return new ClassFileImporter()
          .withImportOption(location -> !location.contains("/dev/holdfast/v1/"))
          .importPaths(directories);
    });
  }

  /// Whether the class was read from `directory`, which is relative to the repository.
  public static boolean isIn(JavaClass type, String directory) {
    return type.getSource()
        .filter(it -> it.getUri().getPath().contains("/" + directory + "/"))
        .isPresent();
  }
}
