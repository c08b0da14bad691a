package dev.holdfast.browser;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.holdfast.testing.CodeRules;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/// `ArchitectureTest` runs before this module is compiled, and so cannot see its tests.
class CodeRulesTest {

  @Test
  void theBrowserTestsKeepTheRulesOfAllTests() {
    JavaClasses tests = CodeRules.read(List.of(Path.of("target/test-classes")));

    CodeRules.ONE_WAY_TO_START_PROCESSES.check(tests);
    CodeRules.NO_SKIPPED_TESTS.check(tests);
  }
}
