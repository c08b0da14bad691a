package dev.holdfast.server.parts;

import dev.holdfast.replica.Members;
import dev.holdfast.replica.membership.Configuration;
import dev.holdfast.replica.membership.Member;
import dev.holdfast.server.config.MemberConfig;
import dev.holdfast.server.config.NodeConfig;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// The current members of the cluster. A cluster that an older release has formed does not store
/// the members' gRPC addresses, so this node's configuration fills them in.
public final class CurrentMembers implements Supplier<Configuration> {

  private final Members members;
  private final Map<String, Member> configured;

  CurrentMembers(Members members, NodeConfig config) {
    this.members = members;
    this.configured =
        config.members().stream()
            .map(CurrentMembers::member)
            .collect(Collectors.toMap(Member::id, Function.identity()));
  }

  /// Converts a configured member to the replica's form.
  public static Member member(MemberConfig member) {
    return new Member(
        member.id(),
        member.raft().toString(),
        member.grpc().toString(),
        member.dns().toString(),
        member.http().toString());
  }

  @Override
  public Configuration get() {
    return members.configuration().filledIn(configured);
  }

  /// The gRPC addresses of all members, by id.
  Map<String, String> addresses() {
    Map<String, String> addresses = new TreeMap<>();
    get()
        .members()
        .forEach((id, member) -> {
          if (!member.grpc().isEmpty()) {
            addresses.put(id, member.grpc());
          }
        });
    return addresses;
  }
}
