package dev.holdfast.server.translation.plan;

import dev.holdfast.contract.Limits;
import dev.holdfast.mapping.Field;
import dev.holdfast.mapping.Names;
import dev.holdfast.mapping.PlannerMessages;
import dev.holdfast.mapping.VersionMessages;
import dev.holdfast.protocol.state.Command;
import dev.holdfast.record.DomainName;
import dev.holdfast.v1.AcceptVersionsRequest;
import dev.holdfast.v1.AcceptedVersion;
import dev.holdfast.v1.ForgetSourceRequest;
import dev.holdfast.v1.JoinSourceRequest;
import dev.holdfast.v1.SetSourceBranchRequest;
import java.util.Optional;

/// Reads the requests of the source service.
public final class SourceRequests {

  private SourceRequests() {}

  public static Optional<String> optionalName(String text) {
    return Optional.of(text)
        .filter(it -> !it.isEmpty())
        .map(it -> VersionMessages.sourceName(Field.of("source"), it));
  }

  public static Optional<DomainName> optionalZone(String text) {
    return Optional.of(text)
        .filter(it -> !it.isEmpty())
        .map(it -> Names.read(Field.of("zone"), it));
  }

  public static Command.JoinSource join(JoinSourceRequest request, String caller) {
    return new Command.JoinSource(
        PlannerMessages.optionalKey(request.getPlanner(), caller),
        optionalName(request.getSource()).orElse(""),
        VersionMessages.sample(request.getFiles()));
  }

  public static Command.AcceptVersions accept(AcceptVersionsRequest request) {
    Field.of("versions").count(request.getVersionsCount(), 1, Limits.NAMES_PER_CALL, "versions");
    return new Command.AcceptVersions(
        VersionMessages.sourceName(Field.of("source"), request.getSource()),
        Field.of("versions").each(request.getVersionsList(), SourceRequests::accepted));
  }

  private static Command.ZoneVersion accepted(Field field, AcceptedVersion message) {
    if (!message.hasVersion()) {
      throw field.child("version").invalid("is missing; give one that ListHeads returns");
    }
    return new Command.ZoneVersion(
        Names.read(field.child("zone"), message.getZone()),
        VersionMessages.version(field.child("version"), message.getVersion()));
  }

  public static Command.ForgetSource forget(ForgetSourceRequest request) {
    return new Command.ForgetSource(
        VersionMessages.sourceName(Field.of("source"), request.getSource()),
        optionalZone(request.getZone()));
  }

  public static Command.SetSourceBranch setBranch(SetSourceBranchRequest request) {
    return new Command.SetSourceBranch(
        VersionMessages.sourceName(Field.of("source"), request.getSource()),
        VersionMessages.branchName(Field.of("branch"), request.getBranch()));
  }
}
