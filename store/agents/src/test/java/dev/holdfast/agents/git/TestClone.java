package dev.holdfast.agents.git;

import dev.holdfast.process.ChildProcess;
import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A repository that the real `git` works on, without the settings of the machine or the user.
public record TestClone(Path root) {

  public static TestClone init(Path root, String... options) throws IOException {
    TestClone clone = new TestClone(Files.createDirectories(root));
    clone.git(
        Stream.concat(Stream.of("init", "-b", "main"), Stream.of(options)).toArray(String[]::new));
    return clone;
  }

  /// Makes a clone beside this repository.
  public TestClone cloneAs(String name, String... options) throws IOException {
    Path target = root.resolveSibling(name);
    git(
        Stream.concat(Stream.of("clone", "file://" + root, target.toString()), Stream.of(options))
            .toArray(String[]::new));
    return new TestClone(target);
  }

  public Path plans() {
    return root.resolve("plans");
  }

  public TestClone write(String name, String text) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
    return this;
  }

  /// Commits all files, and returns the id.
  public String commit(String subject) throws IOException {
    git("add", "-A");
    git("commit", "--allow-empty", "-m", subject);
    return git("rev-parse", "HEAD");
  }

  public String git(String... arguments) throws IOException {
    return feed("", arguments);
  }

  public String feed(String input, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("git"));
    Stream.of(
            "user.name=dns-team",
            "user.email=dns@example.com",
            "protocol.file.allow=always",
            "gc.auto=0",
            "maintenance.auto=false",
            "core.fsync=none")
        .forEach(it -> command.addAll(List.of("-c", it)));
    command.addAll(List.of(arguments));
    Program git =
        Program.of(command)
            .in(root)
            .withoutVariables(it -> it.startsWith("GIT_"))
            .withVariables(
                Map.of(
                    "GIT_CONFIG_GLOBAL",
                    "/dev/null",
                    "GIT_CONFIG_NOSYSTEM",
                    "1",
                    "GIT_DEFAULT_HASH",
                    "sha1",
                    "GIT_DEFAULT_REF_FORMAT",
                    "files",
                    "LC_ALL",
                    "C"));
    try (ChildProcess process = git.start()) {
      try (var in = process.input()) {
        in.write(input);
      }
      String output = process.output().readAllAsString().strip();
      if (process.waitFor() != 0) {
        throw new IOException("git %s: %s".formatted(List.of(arguments), output));
      }
      return output;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("git was interrupted", e);
    }
  }
}
