package dev.holdfast.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.holdfast.process.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RotationTest {

  @Test
  void fiveCommitsInARowRunEachCaseOnce(@TempDir Path repository) throws Exception {
    List<Integer> cases = IntStream.range(0, 11).boxed().toList();
    git(repository, "init");

    List<Integer> run = new ArrayList<>();
    for (int commit = 0; commit < Rotation.TURNS; commit++) {
      git(repository, "commit --allow-empty --no-gpg-sign --no-verify --message=next");
      List<Integer> selected = Rotation.select(cases, Rotation.turnOf(repository).orElseThrow());
      assertThat(selected).hasSizeBetween(2, 3);
      run.addAll(selected);
    }

    assertThat(run).containsExactlyInAnyOrderElementsOf(cases);
  }

  @Test
  void aShallowCloneAndAnUnpackedArchiveHaveNoTurn(@TempDir Path directory) throws Exception {
    Path full = Files.createDirectory(directory.resolve("full"));
    git(full, "init");
    git(full, "commit --allow-empty --no-gpg-sign --no-verify --message=first");
    git(full, "commit --allow-empty --no-gpg-sign --no-verify --message=second");
    git(directory, "clone --no-local --depth=1 full shallow");

    assertThat(Rotation.turnOf(full)).contains(3);
    assertThat(Rotation.turnOf(directory.resolve("shallow"))).isEmpty();
    assertThat(Rotation.turnOf(directory)).isEmpty();
    assertThat(Rotation.turnOf(Files.createDirectory(full.resolve("unpacked")))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "6", "", "one"})
  void refusesATurnThatWouldSelectNothing(String turn) {
    assertThatThrownBy(() -> Rotation.parse(turn))
        .hasMessage("tests.turn is '%s'; use a number from 1 to 5", turn);
  }

  private static void git(Path repository, String arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("git", "-C", repository.toString()));
    command.addAll(List.of("-c", "user.name=test", "-c", "user.email=test@example.com"));
    command.addAll(List.of(arguments.split(" ")));
    Program.of(command).output();
  }
}
