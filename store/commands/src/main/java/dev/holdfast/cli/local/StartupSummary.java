package dev.holdfast.cli.local;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.running.DataDirectory;
import dev.holdfast.mapping.Advice;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/// The summary that `up` prints when all processes are ready: addresses, directories and commands
/// to try.
///
/// @param invoked how the command was called, for the commands to try
/// @param isProtected whether nodes are called by certificates
record StartupSummary(DataDirectory directory, Ports ports, String invoked, boolean isProtected) {

  String text(Duration taken, boolean detached) {
    return """
    Holdfast is up after %.1f s: three nodes, a planner and three enactors.
    %s
    Try:
      dig @127.0.0.1 -p %d api.eu.example. A
      %s status%s
      %s records watch --zone eu.example.%s
      %s incident
    Edit %s, and the answer changes about 10 s later.
    %s
    %s
    """
        .formatted(
            taken.toMillis() / 1000.0,
            addresses(),
            ports.base() + 11,
            program(),
            servers(),
            program(),
            servers(),
            program(),
            shown(directory.plans().resolve(DataDirectorySetup.PLAN_FILE)),
            backends() + path(),
            detached
                ? "The cluster runs in the background. To stop it: %s down%s"
                    .formatted(program(), data())
                : "Press Ctrl-C to stop the cluster. The data is kept.");
  }

  /// The addresses and directories of the cluster, and its agents that have failed.
  String addresses() {
    return """

    %s

    data   %s
    logs   %s
    plans  %s (the planner watches this directory)
    web    %s
    %s
    %s\
    """
        .formatted(
            table().toString().indent(2).stripTrailing(),
            directory,
            directory.logs().resolve("*.log"),
            directory.plans(),
            console(),
            certificates(),
            String.join("\n", new AgentStatus(directory).failures()).indent(0));
  }

  /// How to see a health check at work, if the directory has the example.
  private String backends() {
    Path file = shown(ExampleBackends.directory(directory).resolve(ExampleBackends.FIRST));
    return ExampleBackends.exist(directory)
        ? """

        %s, and its address leaves the answer within 7 s:
          dig @127.0.0.1 -p %d web.eu.example. A +short
          %s       # stops it
          %s    # starts it again; its address is back within 10 s
        """
            .formatted(
                ExampleBackends.canAllRun()
                    ? "Three small web servers are the pool of web.eu.example. Stop one"
                    : "This machine has one loopback address, so only the first of the three addresses of web.eu.example. has a web server and a check.\nStop that server",
                ports.base() + 11,
                Advice.command("rm %s", file),
                Advice.command("touch %s", file))
        : "";
  }

  /// The manual writes `holdfast` without a directory.
  private String path() {
    Path home = Path.of(invoked).toAbsolutePath().normalize().getParent();
    boolean isOnPath =
        !invoked.contains("/")
            || List.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .contains(home.toString());
    return isOnPath
        ? ""
        : Advice.command(
            "\nTo call it as 'holdfast', as the manual does:\n  export PATH='%s':\"$PATH\"\n",
            home);
  }

  private Table table() {
    Table table = Table.of("NODE", "GRPC", "DNS (UDP AND TCP)", "HTTP");
    for (int node = 1; node <= Ports.NODES; node++) {
      table.row("node-" + node, ports.grpc(node), ports.dns(node), ports.http(node));
    }
    return table;
  }

  private String console() {
    return isProtected
        ? "https://%s/console (sign in with the token that '%s' prints)"
            .formatted(
                ports.http(1),
                Advice.command(
                        "%s access token create web --for %s", invoked, CertificateSetup.operator())
                    + data())
        : "http://%s/console".formatted(ports.http(1));
  }

  private String certificates() {
    return isProtected
        ? "certs  %s: commands started here use operator.crt; '%s' creates others, 'holdfast access grant' gives them roles"
            .formatted(
                directory.certificates().directory(),
                Advice.command(
                    "%s certs client NAME --directory %s",
                    invoked, shown(directory.certificates().directory())))
        : "INSECURE: nothing is encrypted, and anyone who can reach these ports may do anything";
  }

  /// Commands find the cluster in the usual directory by themselves.
  private String servers() {
    return data();
  }

  private String data() {
    return directory.equals(DataDirectory.standard())
        ? ""
        : Advice.command(" --data %s", shown(directory.path()));
  }

  private String program() {
    return Advice.command("%s", invoked);
  }

  private static Path shown(Path path) {
    Path here = Path.of("").toAbsolutePath();
    return path.startsWith(here) ? here.relativize(path) : path;
  }
}
