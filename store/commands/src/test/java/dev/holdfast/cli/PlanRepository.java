package dev.holdfast.cli;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A git repository with plan files in its directory `zones`.
public record PlanRepository(Path root) {
  public static PlanRepository init(Path root) throws Exception {
    Files.createDirectories(root.resolve("zones"));
    PlanRepository repository = new PlanRepository(root);
    repository.git("init", "-q", "-b", "main");
    return repository;
  }

  /// The entries of names that all have the address `192.0.2.<last>`.
  static String hosts(int last, String names) {
    return Stream.of(names.split(" "))
        .map(name -> "'%s': {type: A, ttl: 5, value: 192.0.2.%d}\n".formatted(name, last))
        .collect(Collectors.joining());
  }

  String zones() {
    return root.resolve("zones").toString();
  }

  Path file(String zone) {
    return root.resolve("zones", zone + "yaml");
  }

  PlanRepository write(String zone, String text) throws IOException {
    Files.move(
        Files.writeString(root.resolve(".next"), text), file(zone), StandardCopyOption.ATOMIC_MOVE);
    return this;
  }

  /// Returns the id as commands show it.
  public String commit(String subject) throws Exception {
    git("add", "-A");
    git("commit", "-q", "--allow-empty", "-m", subject);
    return git("rev-parse", "--short=8", "HEAD");
  }

  PlanRepository cloneAs(String name) throws Exception {
    git("clone", "-q", ".", root.resolveSibling(name).toString());
    return new PlanRepository(root.resolveSibling(name));
  }

  public String git(String... arguments) throws Exception {
    return Program.of(
            Cli.with(
                new String[] {
                  "git",
                  "-c",
                  "user.name=dns-team",
                  "-c",
                  "user.email=dns@example.com",
                  "-c",
                  "maintenance.auto=false"
                },
                arguments))
        .in(root)
        .withoutVariables(it -> it.startsWith("GIT_"))
        .withVariables(Map.of("GIT_CONFIG_GLOBAL", "/dev/null", "GIT_CONFIG_NOSYSTEM", "1"))
        .output()
        .strip();
  }
}
