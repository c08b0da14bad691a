package dev.holdfast.cli.member;

import dev.holdfast.v1.Membership;
import java.util.Optional;
import picocli.CommandLine.Option;

/// The configuration that a change of the members is meant for.
final class IfConfiguration {

  @Option(
      names = "--if-configuration",
      paramLabel = "N",
      description =
          "Make the change only if the cluster's configuration still has this number, which"
              + " 'holdfast cluster status' shows. Default: the current number.")
  private Optional<Long> version = Optional.empty();

  long version(Membership current) {
    return version.orElse(current.getVersion());
  }
}
