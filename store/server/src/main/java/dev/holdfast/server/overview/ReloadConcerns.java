package dev.holdfast.server.overview;

import dev.holdfast.mapping.Advice;
import dev.holdfast.server.call.MemberReports;
import dev.holdfast.v1.ConcernKind;
import dev.holdfast.v1.Severity;
import dev.holdfast.v1.StatusResponse;
import java.util.Optional;

/// The concerns about nodes that do not run as their configuration files say.
final class ReloadConcerns {
  private ReloadConcerns() {}

  static void add(MemberReports members, Concerns concerns) {
    members.byId().values().stream().flatMap(Optional::stream).forEach(it -> add(it, concerns));
  }

  private static void add(StatusResponse node, Concerns concerns) {
    String id = node.getNodeId();
    if (node.getReloadErrorsCount() > 0) {
      concerns
          .add(
              ConcernKind.CONCERN_KIND_NODE,
              Severity.SEVERITY_WARNING,
              "%s has refused its configuration file, and keeps its earlier settings".formatted(id))
          .setCause(String.join("; ", node.getReloadErrorsList()))
          .setNextStep(
              "Correct the file and run 'systemctl reload holdfast', or send SIGHUP. The node cannot restart with this file.");
    }
    if (node.getKeysPendingRestartCount() > 0) {
      concerns
          .add(
              ConcernKind.CONCERN_KIND_NODE,
              Severity.SEVERITY_WARNING,
              "%s needs a restart to apply its configuration file".formatted(id))
          .setCause("A reload cannot change " + String.join(", ", node.getKeysPendingRestartList()))
          .setNextStep(
              Advice.command(
                  "Run 'holdfast cluster may-stop %s' and restart the node, or undo the change and reload.",
                  id));
    }
  }
}
