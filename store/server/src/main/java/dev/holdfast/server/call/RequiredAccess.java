package dev.holdfast.server.call;

import com.google.protobuf.Message;
import dev.holdfast.access.Area;
import dev.holdfast.access.Role;
import dev.holdfast.collection.SortedTable;
import dev.holdfast.protocol.state.State;
import dev.holdfast.record.DomainName;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The access that a method requires of its caller, once access control is enabled.
public sealed interface RequiredAccess {

  /// The method is open to everyone.
  record Nothing() implements RequiredAccess {}

  /// The caller must be a node of the cluster.
  record BeingNode() implements RequiredAccess {}

  /// Any identified caller. The role that a change needs depends on its command and is checked
  /// twice: before the command enters the log and, decisively, when the log entry is applied.
  record Changing() implements RequiredAccess {}

  /// The caller must have `role` in all areas that the request names.
  record Reading(Role role, BiFunction<Message, State, Stream<Area>> areas)
      implements RequiredAccess {}

  /// The caller must have `role` at every name of the plan that the request concerns.
  record ReadingPlan(Role role, BiFunction<Message, State, SortedTable<DomainName, ?>> names)
      implements RequiredAccess {}

  /// The caller must have `role` over the whole store.
  record OverStore(Role role) implements RequiredAccess {}
}
