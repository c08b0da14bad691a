package dev.holdfast.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The shell into which a reader types the commands of one page.
///
/// Each command runs in a process of its own, so that its output has a clear end. A file carries
/// the variables and the current directory from one command to the next.
final class ReaderShell implements AutoCloseable {

  private static final String READER =
      """
      USER=ada HOLDFAST_JAVA_OPTIONS=-Duser.name=ada LC_COLLATE=C
      GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=ada GIT_COMMITTER_NAME=ada EMAIL=ada@example.invalid
      """;

  private static final String SCRIPT =
      """
      exec 2>&1
      set -a
      . "$1"
      cd "$PWD"
      %s
      export -p > "$1"
      jobs -p > "$2"
      """;

  private final Script shell;
  private final Path variables;
  private final Path jobIds;
  private final List<ProcessHandle> jobs = new ArrayList<>();

  /// @param scratch a directory for the state of the shell
  ReaderShell(Path start, Path scratch) throws IOException {
    shell = Script.at(Path.of("/bin/sh")).in(start).with("HOLDFAST_SERVERS", "");
    variables = Files.writeString(Files.createTempFile(scratch, "variables", ""), READER);
    jobIds = Files.createTempFile(scratch, "jobs", "");
  }

  /// Returns the output of the command together with its errors.
  String run(String command) throws IOException, InterruptedException {
    String printed =
        shell
            .run("-c", SCRIPT.formatted(command), "sh", variables.toString(), jobIds.toString())
            .out();
    for (String id : Files.readAllLines(jobIds)) {
      ProcessHandle.of(Long.parseLong(id)).ifPresent(jobs::add);
    }
    return printed;
  }

  /// The processes that commands have started with `&`, and that still run.
  List<ProcessHandle> runningJobs() {
    // A process that has ended has no command, even if its parent has not collected it yet.
    return jobs.stream().filter(job -> job.info().command().isPresent()).toList();
  }

  @Override
  public void close() {
    jobs.forEach(ProcessHandle::destroyForcibly);
  }
}
