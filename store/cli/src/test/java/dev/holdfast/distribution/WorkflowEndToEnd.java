package dev.holdfast.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.holdfast.process.Program;
import dev.holdfast.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Goal: the commands of the manual's workflows for GitHub Actions work, with the roles that the
/// page names.
@Tag("thorough")
class WorkflowEndToEnd {

  /// A script takes the place of `gh`, and prints the comment. Another gives each command a timeout
  /// that outlasts a pause of the machine.
  private static final String SET_UP =
      """
      mkdir bin
      printf '%s\\n' '#!/bin/sh' 'echo $1 $2 $3 $4; cat "$5"' > bin/gh
      printf '#!/bin/sh\\nexec "%s" "$@" --timeout 2m\\n' "$LAUNCHER" > bin/holdfast
      chmod +x bin/*
      export GIT_CONFIG_GLOBAL=/dev/null EMAIL=test@example.invalid GIT_AUTHOR_NAME=test GIT_COMMITTER_NAME=test
      git init -q -b main dns && mkdir dns/zones
      echo 'www: {type: A, ttl: 60, value: 192.0.2.1}' > dns/zones/shop.example.yaml
      git -C dns add . && git -C dns commit -qm 'Add the shop'
      git -C dns checkout -qb request
      echo 'new: {type: A, ttl: 60, value: 192.0.2.9}' >> dns/zones/shop.example.yaml
      git -C dns commit -qam 'Add a name' && git -C dns checkout -q main
      git -C dns commit -q --allow-empty -m 'Move on' && git clone -q dns checkout

      bin/holdfast plan submit dns/zones --source shop --create-zones ns1.example.net. --enact
      for role in reader planner; do
        bin/holdfast access grant ci-$role $role --zone shop.example.
        bin/holdfast access token create $role --for ci-$role > $role.token
      done
      bin/holdfast access grant enactor enactor --store
      bin/holdfast access grant ada admin --store
      bin/holdfast access enable --caller ada
      """;

  @TempDir Path directory;

  @Test
  void aBranchIsPreviewedAndItsMergeIsDeployed() throws Exception {
    try (TestCluster cluster = TestCluster.start()) {
      String server = cluster.grpcAddresses().getFirst();
      prepare("export HOLDFAST_SERVERS=" + server + "\n" + SET_UP);
      Map<String, String> values =
          Map.of(
              "${{ vars.HOLDFAST_SERVERS }}",
              server,
              "/etc/holdfast/ca.crt",
              "",
              "${{ github.event.workflow_run.head_sha }}",
              prepare("git -C dns rev-parse request"),
              "${{ github.event.workflow_run.pull_requests[0].number }}",
              "7",
              "${{ secrets.HOLDFAST_READER_TOKEN }}",
              prepare("cat reader.token"),
              "${{ secrets.HOLDFAST_DEPLOY_TOKEN }}",
              prepare("cat planner.token"));
      Workflow workflow = Workflow.in("docs/tasks/github-actions.md").getLast();
      Script runner = runner().with("PATH", directory.resolve("bin") + ":" + System.getenv("PATH"));

      Script.Run review = workflow.run("review", runner, values);
      assertThat(review.out())
          .as("%s", review)
          .contains("pr comment 7 --body-file", "+ 60 A 192.0.2.9")
          .doesNotContain("not newer");
      // The merge of the preview becomes that of the pull request.
      prepare("git -C dns pull -q --ff-only ../checkout main && git -C checkout fetch -q");

      try (var _ =
          Program.of(
                  Distribution.LAUNCHER.toString(),
                  "enactor",
                  "--server",
                  server,
                  "--caller",
                  "enactor")
              .logTo(directory.resolve("enactor.log"))
              .start()) {
        Script.Run deploy =
            workflow.run(
                "deploy",
                runner.with("GITHUB_SHA", prepare("git -C checkout rev-parse HEAD")),
                values);
        assertThat(deploy.exitCode()).as("%s", deploy).isZero();
        assertThat(deploy.out()).contains("fully applied");
      }
    }
  }

  @Test
  void aForkGetsTheCheckWithoutAClusterAndNoJobOnTheOwnRunner() throws Exception {
    List<Workflow> workflows = Workflow.in("docs/tasks/github-actions.md");
    Workflow check = workflows.getFirst();
    Workflow own = workflows.getLast();
    assertThat(check.document().toString()).doesNotContain("secrets.", "vars.");
    assertThat(check.job("check").get("runs-on")).isEqualTo("ubuntu-latest");
    assertThat(own.part("on").keySet()).isEqualTo(Set.of("workflow_run", "push"));
    assertThat(((Map<?, ?>) own.part("on").get("workflow_run")).get("workflows"))
        .isEqualTo(List.of(check.document().get("name")));
    assertThat(own.part("jobs").keySet())
        .map(it -> own.job(it.toString()).get("if").toString())
        .containsExactly(
            "github.event.workflow_run.event == 'pull_request' && github.event.workflow_run.head_repository.full_name == github.repository && github.event.workflow_run.pull_requests[0].base.ref == 'main'",
            "github.event_name == 'push'");

    Distribution.copyProduct(directory.resolve("product"));
    String checksum =
        prepare(
            """
            mkdir -p checkout/zones && echo 'www: {type: A, value: 192.0.2.1}' > checkout/zones/shop.example.yaml
            tar -cf - product | gzip -1 | tee archive | sha256sum | cut -d' ' -f1
            """);
    Script.Run result =
        check.run(
            "check",
            runner(),
            Map.of(
                "https://downloads.example.net/holdfast-VERSION-linux-x86_64.tar.gz",
                directory.resolve("archive").toUri().toString(),
                "CHECKSUM",
                checksum));

    assertThat(result.exitCode()).as("%s", result).isZero();
    assertThat(result.out()).contains("The files are valid");
  }

  private Script runner() throws IOException {
    return Script.at(Path.of("/bin/bash"))
        .in(directory.resolve("checkout"))
        .with("HOLDFAST_SERVERS", "")
        .with("GIT_CONFIG_GLOBAL", "/dev/null")
        .with("RUNNER_TEMP", Files.createDirectory(directory.resolve("temp")).toString());
  }

  private String prepare(String commands) throws Exception {
    Script.Run run =
        Script.at(Path.of("/bin/sh"))
            .in(directory)
            .with("LAUNCHER", Distribution.LAUNCHER.toString())
            .run("-ec", commands);
    assertThat(run.exitCode()).as("%s", run).isZero();
    return run.out().strip();
  }
}
