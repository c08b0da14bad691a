package dev.holdfast.chaos.history;

import com.google.protobuf.Message;
import dev.holdfast.v1.AbortRollOutRequest;
import dev.holdfast.v1.CreateZoneRequest;
import dev.holdfast.v1.DeleteRecordSetsRequest;
import dev.holdfast.v1.DeleteZoneRequest;
import dev.holdfast.v1.EnactPlanRequest;
import dev.holdfast.v1.ImportZoneRequest;
import dev.holdfast.v1.Precondition;
import dev.holdfast.v1.PutRecordSetsRequest;
import dev.holdfast.v1.ReportGateRequest;
import dev.holdfast.v1.RollBackRequest;
import dev.holdfast.v1.TransactBranch;
import dev.holdfast.v1.TransactRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Reads the [RequestedChange]s of a request.
final class RequestedChanges {

  private RequestedChanges() {}

  static List<RequestedChange> of(Message request) {
    return switch (request) {
      case PutRecordSetsRequest put -> {
        List<RequestedChange> requestedChanges = expectations(put.getPreconditionsList());
        put.getRecordSetsList()
            .forEach(set ->
                requestedChanges.add(
                    new RequestedChange.Put(
                        Messages.name(set.getName()), set.getType(), Messages.set(set))));
        yield requestedChanges;
      }
      case DeleteRecordSetsRequest delete -> {
        List<RequestedChange> requestedChanges = expectations(delete.getPreconditionsList());
        delete
            .getKeysList()
            .forEach(key ->
                requestedChanges.add(
                    new RequestedChange.Delete(Messages.name(key.getName()), key.getType())));
        yield requestedChanges;
      }
      case EnactPlanRequest enact ->
          List.of(
              new RequestedChange.Enact(
                  enact.getGeneration(),
                  enact.getEndpointsList().stream().map(Messages::name).toList()));
      case CreateZoneRequest create -> others(Stream.of(create.getName()));
      case ImportZoneRequest load -> others(Stream.of(load.getZone()));
      case DeleteZoneRequest delete -> others(Stream.of(delete.getName()));
      case ReportGateRequest gate ->
          List.of(new RequestedChange.OthersIn(Messages.name(gate.getZone())));
      case AbortRollOutRequest abort ->
          List.of(new RequestedChange.OthersIn(Messages.name(abort.getZone())));
      case RollBackRequest back -> others(back.getEndpointsList().stream());
      case TransactRequest transact ->
          others(
              Stream.of(transact.getThen(), transact.getOtherwise())
                  .flatMap(RequestedChanges::names));
      default -> List.of();
    };
  }

  private static List<RequestedChange> others(Stream<String> names) {
    return names
        .map(Messages::name)
        .distinct()
        .<RequestedChange>map(RequestedChange.Other::new)
        .toList();
  }

  private static Stream<String> names(TransactBranch branch) {
    return Stream.concat(
        branch.getPutList().stream().map(set -> set.getName()),
        branch.getDeleteList().stream().map(key -> key.getName()));
  }

  private static List<RequestedChange> expectations(List<Precondition> preconditions) {
    List<RequestedChange> requestedChanges = new ArrayList<>();
    for (Precondition precondition : preconditions) {
      String name = Messages.name(precondition.getName());
      requestedChanges.add(
          precondition.hasPresent()
              ? new RequestedChange.ExpectPresent(name, precondition.getPresent())
              : new RequestedChange.ExpectGeneration(name, precondition.getGeneration()));
    }
    return requestedChanges;
  }
}
