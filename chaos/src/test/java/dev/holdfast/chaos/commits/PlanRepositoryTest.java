package dev.holdfast.chaos.commits;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanRepositoryTest {

  /// JGit collects garbage after 50 fetches, which a short run does not reach.
  @Test
  @Tag("thorough")
  void aCloneFollowsTheCommitsThroughAGarbageCollection(@TempDir Path directory) throws Exception {
    Path file = Path.of(PlanRepository.PLANS, PlanRepository.ZONE + "yaml");
    Path origin = directory.resolve("origin");
    Path clone = directory.resolve("clone");
    try (PlanRepository repository = new PlanRepository(origin)) {
      repository.cloneTo(clone, 1);
      while (repository.newest() < 80) {
        repository.commit();
        repository.pull(clone);

        assertThat(clone.resolve(file)).hasSameTextualContentAs(origin.resolve(file));
      }
    }
  }
}
