package dev.holdfast.spec.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.testing.mutation.ChangedClasses;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/// A change of the state machine that a mutation no longer fits fails here at once, and not only in
/// [MutationIT].
class MutationsTest {

  @Test
  void everyMutationFitsTheSource() throws IOException {
    for (Mutation mutation : Mutations.ofAllModules()) {
      assertThat(ChangedClasses.sources(mutation.edits())).as(mutation.name()).isNotEmpty();
    }
  }
}
