package dev.holdfast.cli.member;

import dev.holdfast.cli.console.Table;
import dev.holdfast.cli.console.Texts;
import dev.holdfast.cli.console.Times;
import dev.holdfast.v1.MemberProgress;
import dev.holdfast.v1.Membership;
import java.util.List;
import java.util.stream.Collectors;

/// Prints the members as a table, and how many of them may fail.
final class MembersText {

  /// A voter that has been silent for this long counts as failed.
  private static final long SILENT_SECONDS = 15;

  private MembersText() {}

  static String of(Membership members) {
    Table table =
        Table.of("MEMBER", "ROLE", "ENTRIES BEHIND", "HEARD", "RAFT", "GRPC", "DNS", "HTTP");
    members.getMembersList().forEach(member -> add(member, members, table));
    return "Configuration %d\n%s\n%s%s"
        .formatted(members.getVersion(), table, stalled(members), summary(members));
  }

  private static String stalled(Membership members) {
    return members.getMembersList().stream()
        .filter(MemberProgress::hasStalledFor)
        .map(member ->
            "NO PROGRESS: %s is behind, and has applied no log entry for %s. See 'A member makes no progress' in docs/runbook.md.\n"
                .formatted(member.getNodeId(), Times.print(member.getStalledFor())))
        .collect(Collectors.joining());
  }

  static boolean hasFailed(MemberProgress member) {
    return member.hasStalledFor()
        || member.getHeardAgo().getSeconds() >= SILENT_SECONDS
        || member.getUnheardFor().getSeconds() >= SILENT_SECONDS;
  }

  private static String tolerance(List<MemberProgress> voters, int majority) {
    List<String> failed =
        voters.stream().filter(MembersText::hasFailed).map(MemberProgress::getNodeId).toList();
    int spare = voters.size() - majority - failed.size();
    if (!failed.isEmpty()) {
      return "and %s %s silent or stalled, so %s"
          .formatted(
              String.join(", ", failed),
              failed.size() == 1 ? "is" : "are",
              spare > 0 ? "only %d more may fail".formatted(spare) : "all others are needed");
    }
    return voters.size() > 1 && voters.size() % 2 == 0
        ? "so %d may fail, no more than with %d".formatted(spare, voters.size() - 1)
        : "so %d may fail".formatted(spare);
  }

  private static void add(MemberProgress member, Membership members, Table table) {
    boolean leads = member.getNodeId().equals(members.getLeaderId());
    table.row(
        member.getNodeId(),
        suffrage(member) + (leads ? ", leads" : ""),
        member.hasLag() ? Long.toString(member.getLag()) : "-",
        heard(member, members.getLeaderId()),
        orDash(member.getRaftAddress()),
        orDash(member.getGrpcAddress()),
        orDash(member.getDnsAddress()),
        orDash(member.getHttpAddress()));
  }

  private static String heard(MemberProgress member, String leader) {
    if (member.hasUnheardFor()) {
      return "not since %s leads, %s".formatted(leader, Times.print(member.getUnheardFor()));
    }
    return member.hasHeardAgo() ? Times.print(member.getHeardAgo()) + " ago" : "-";
  }

  private static String suffrage(MemberProgress member) {
    return switch (member.getStanding()) {
      case STANDING_VOTER -> "voter";
      case STANDING_LEARNER -> "learner";
      case STANDING_PROMOTING -> "promotion unfinished";
      case STANDING_UNSPECIFIED, UNRECOGNIZED -> "unknown";
    };
  }

  private static String summary(Membership members) {
    List<MemberProgress> voters =
        members.getMembersList().stream()
            .filter(member -> member.getStanding() == MemberProgress.Standing.STANDING_VOTER)
            .toList();
    int majority = voters.size() / 2 + 1;
    String text =
        "%s: a majority is %d, %s."
            .formatted(
                Texts.counted(voters.size(), "voter"), majority, tolerance(voters, majority));
    return members.getRemovedIdsCount() == 0
        ? text
        : text
            + " Removed permanently: %s.".formatted(String.join(", ", members.getRemovedIdsList()));
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "-" : text;
  }
}
