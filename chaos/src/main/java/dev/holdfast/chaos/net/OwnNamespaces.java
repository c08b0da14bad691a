package dev.holdfast.chaos.net;

import dev.holdfast.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Runs a program in network and process namespaces of its own. It is the first process there, so
/// the kernel ends all others when it ends; and it ends with the process that started it.
public final class OwnNamespaces {

  private static final List<String> WITH_STARTER = List.of("setpriv", "--pdeathsig", "KILL");

  private static final List<String> OWN =
      List.of("--net", "--pid", "--fork", "--kill-child", "--mount-proc");

  private OwnNamespaces() {}

  /// The command that runs `program` there.
  public static List<String> command(List<String> program) {
    List<String> command = new ArrayList<>(WITH_STARTER);
    command.add("unshare");
    if (!System.getProperty("user.name").equals("root")) {
      command.addAll(List.of("--user", "--map-root-user"));
    }
    command.addAll(OWN);
    command.addAll(program);
    return command;
  }

  /// Why this machine does not permit it; empty if it does.
  public static Optional<String> obstacle() {
    for (String tool : List.of("setpriv", "unshare", "nsenter", "ip")) {
      if (!isInstalled(tool)) {
        return Optional.of(
            "'%s' is missing (Debian: %s)"
                .formatted(tool, tool.equals("ip") ? "iproute2" : "util-linux"));
      }
    }
    try {
      Program.Result result =
          Program.of(command(List.of("ip", "link", "add", "br0", "type", "bridge"))).run();
      return result.exitCode() == 0
          ? Optional.empty()
          : Optional.of(
              "no namespaces can be made (%s); run as root, or allow unprivileged user namespaces"
                  .formatted(result.output().strip()));
    } catch (IOException problem) {
      return Optional.of(problem.getMessage());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.of("interrupted");
    }
  }

  /// Whether a program of this name is on the path, or in the system's directories.
  public static boolean isInstalled(String tool) {
    return List.of((System.getenv("PATH") + ":/usr/sbin:/sbin").split(":")).stream()
        .anyMatch(directory -> Files.isExecutable(Path.of(directory, tool)));
  }
}
