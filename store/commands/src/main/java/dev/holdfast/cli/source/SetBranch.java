package dev.holdfast.cli.source;

import dev.holdfast.cli.connect.ChangeOptions;
import dev.holdfast.cli.connect.ClusterCommand;
import dev.holdfast.cli.console.Console;
import dev.holdfast.cli.console.ExitCode;
import dev.holdfast.client.HoldfastClient;
import dev.holdfast.v1.SetSourceBranchRequest;
import dev.holdfast.v1.SetSourceBranchResponse;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// Names the production branch of a source.
@Command(
    name = "branch",
    description = {
      "Sets the production branch of a source. No record changes by this command.",
      "A later commit of that branch goes live from one planner or job, whatever was deployed in between. Any other version of a planner needs all reporting planners. Planners set the branch themselves when they all name the same one, so use this command for a source that only jobs deploy, or whose planners disagree."
    },
    footer = {"  holdfast source branch dns main --reason 'master was renamed'"})
final class SetBranch extends ClusterCommand {

  @Parameters(index = "0", paramLabel = "SOURCE", description = "The name of the source.")
  private String source = "";

  @Parameters(
      index = "1",
      paramLabel = "BRANCH",
      description = "The name of the branch, without refs/heads/ or origin/.")
  private String branch = "";

  @Mixin private ChangeOptions change = new ChangeOptions();

  @Override
  protected ExitCode run(HoldfastClient client, Console console) {
    SetSourceBranchResponse response =
        client
            .sources()
            .setBranch(
                SetSourceBranchRequest.newBuilder()
                    .setHeader(change.header())
                    .setSource(SourceCommands.given("SOURCE", source))
                    .setBranch(branch)
                    .build());
    console.show(response, () -> text(response.getFormerBranch()));
    return ExitCode.DONE;
  }

  private String text(String former) {
    return former.equals(branch)
        ? "The production branch of source %s is already %s.".formatted(source, branch)
        : "The production branch of source %s is now %s%s. 'holdfast drift' shows the planners that have another branch."
            .formatted(source, branch, former.isEmpty() ? "" : ", and no longer " + former);
  }
}
