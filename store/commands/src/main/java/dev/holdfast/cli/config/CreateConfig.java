package dev.holdfast.cli.config;

import dev.holdfast.cli.console.BranchName;
import dev.holdfast.cli.console.CommandException;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.cli.console.Hosts;
import dev.holdfast.cli.console.UserName;
import dev.holdfast.mapping.Advice;
import dev.holdfast.record.Network;
import dev.holdfast.server.certificate.CertificateAuthority;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// Writes all that the machines of a new cluster need.
@Command(
    name = "create",
    description = {
      "Creates the configuration files and certificates of a new cluster.",
      "The command writes one directory for each node, which you copy to /etc/holdfast on"
          + " that node's machine, and one directory with your own certificate. 'A cluster on"
          + " three machines' in docs/tasks/installing.md shows the next steps."
    },
    footer = {
      "  holdfast config create --cluster main n1=192.0.2.1 n2=192.0.2.2 n3=192.0.2.3",
      "  holdfast config create --cluster test n1=ns1.example.net --directory test --admin ada"
    })
final class CreateConfig implements Callable<Integer> {

  private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,40}";

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "1..*",
      paramLabel = "NODE=HOST",
      description = "The id of each node, and the address or name of its machine.")
  private List<String> nodes;

  @Option(
      names = "--cluster",
      required = true,
      paramLabel = "NAME",
      description = "The cluster's name.")
  private String cluster;

  @Option(
      names = "--admin",
      paramLabel = "NAME",
      description = "Your name in roles and in the audit log. Default: your user name.")
  private String admin = UserName.ofThisProcess();

  @Option(
      names = {"--directory", "--dir", "--folder"},
      paramLabel = "DIR",
      description = "A new directory for the files. Default: the cluster's name.")
  private Optional<Path> directory = Optional.empty();

  @Option(
      names = "--check-networks",
      split = ",",
      paramLabel = "NETWORK",
      defaultValue = "10.0.0.0/8,172.16.0.0/12,192.168.0.0/16",
      description =
          "The networks of your backends. The planners check no others. Default: ${DEFAULT-VALUE}.")
  private List<String> checkNetworks;

  @Option(
      names = "--branch",
      converter = BranchName.class,
      paramLabel = "NAME",
      description =
          "The git branch whose commits the planners publish. Their directory must then be in a clone. Default: none, so that they also publish plain files.")
  private String branch = "";

  @Override
  public Integer call() throws Exception {
    checked(cluster);
    checked(admin);
    try {
      checkNetworks.forEach(Network::of);
    } catch (IllegalArgumentException invalid) {
      throw CommandException.usage("--check-networks: " + invalid.getMessage());
    }
    if (branch.contains("'") || branch.contains("\"")) {
      throw CommandException.usage("--branch: planner.env cannot hold a name with quotes.");
    }
    Map<String, String> hosts = new LinkedHashMap<>();
    for (String node : nodes) {
      String[] parts = node.split("=", 2);
      if (parts.length < 2) {
        throw CommandException.usage(
            "'%s' is not a node and its machine. Write both, such as n1=192.0.2.1."
                .formatted(node));
      }
      if (hosts.put(checked(parts[0]), Hosts.checked(parts[1])) != null) {
        throw CommandException.usage("Node %s is listed twice.".formatted(parts[0]));
      }
    }
    Path target = directory.orElse(Path.of(cluster));
    if (Files.exists(target)) {
      throw CommandException.refused(
          "%s exists already, and keys are not overwritten. Choose another --directory."
              .formatted(target));
    }
    new ClusterFiles(cluster, hosts, admin, target, checkNetworks, branch).write();
    spec.commandLine()
        .getOut()
        .println(
            """
            Created cluster %1$s in %2$s:
              %3$s: the files of each node, for /etc/holdfast on its machine
              %4$s.env: your access. Use it with: %5$s
              prometheus: the configuration of Prometheus
              ca: the certificate authority. Keep ca.key secret, and away from the nodes\
            """
                .formatted(
                    cluster,
                    target,
                    String.join(", ", hosts.keySet()),
                    admin,
                    Advice.command(". %s", target.resolve(admin + ".env"))));
    return ExitCode.DONE.code();
  }

  /// Names end up in the names of files and certificates.
  private static String checked(String name) {
    if (!name.matches(NAME)
        || name.equals(CertificateAuthority.NAME)
        || name.equals(ClusterFiles.PROMETHEUS)) {
      throw CommandException.usage(
          "'%s' is not a valid name. Use 1 to 41 letters, digits and _ . -, starting with a letter or digit, but not 'ca' or 'prometheus'."
              .formatted(name));
    }
    return name;
  }
}
