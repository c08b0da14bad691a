package dev.holdfast.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import java.nio.file.Path;

/// A release from which the tests upgrade a running cluster.
enum Release {
  V0_1("6cfaf5de"),
  V0_2("7b30743e"),
  V0_3("9d3a04a9"),
  V0_4("467009d4"),
  LAST("last");

  private final String selector;

  Release(String selector) {
    this.selector = selector;
  }

  /// The first call on a machine builds the release, which takes minutes.
  Path launcher() throws Exception {
    Program.Result built = Program.of("../../.ci/release-folder", selector).runWithSeparateErrors();
    assertThat(built.exitCode()).withFailMessage("%s", built.errors()).isZero();
    return Path.of(built.output().strip(), "bin/holdfast");
  }
}
