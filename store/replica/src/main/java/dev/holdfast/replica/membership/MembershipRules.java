package dev.holdfast.replica.membership;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// The rules for changes of the members. The leader checks them before anything is done.
public final class MembershipRules {

  /// The lag, in log entries, up to which a learner may become a voter, or a voter the leader. The
  /// cluster waits while the missing entries are sent.
  public static final long LAG_MAX = 1_000;

  /// Members of a cluster, learners included. Each one costs the leader a copy of every entry.
  public static final int MEMBERS_MAX = 15;

  private final Configuration now;
  private final MemberHealth health;

  public MembershipRules(Configuration now, MemberHealth health) {
    this.now = now;
    this.health = health;
  }

  /// Whether `change` has been made already, so that asking again is no mistake.
  public static boolean isMade(MembershipChange change, Configuration now) {
    return switch (change) {
      case MembershipChange.Add add ->
          now.member(add.member().id()).filter(add.member()::equals).isPresent();
      case MembershipChange.Promote promote -> now.isVoter(promote.id());
      case MembershipChange.Remove remove -> now.removed().contains(remove.id());
    };
  }

  /// The configurations to go through, one after the other.
  ///
  /// @throws MembershipRefusedException if a rule refuses the change
  public List<Configuration> steps(MembershipChange change, Optional<Long> expectedVersion) {
    expectedVersion.filter(version -> !wasBegunAt(version, change)).ifPresent(this::requireVersion);
    requireNoneInProgress(change);
    return switch (change) {
      case MembershipChange.Add add -> {
        requireNew(add.member());
        yield List.of(now.withLearner(add.member()));
      }
      case MembershipChange.Promote promote -> promote(promote.id());
      case MembershipChange.Remove remove -> {
        requireMember(remove.id());
        Configuration after = now.without(remove.id());
        if (now.isVoter(remove.id())) {
          Set<String> voters = after.voters().keySet();
          requireQuorum("removing %s".formatted(remove.id()), voters, health.well(voters));
        }
        yield List.of(after);
      }
    };
  }

  private List<Configuration> promote(String id) {
    requireMember(id);
    Set<String> voters = new TreeSet<>(now.voters().keySet());
    voters.add(id);
    // Raft lets it vote only once it has caught up, so it will be there.
    Set<String> well = new TreeSet<>(health.well(now.voters().keySet()));
    well.add(id);
    if (now.promoting().isPresent()) {
      requireQuorum("the vote of %s".formatted(id), voters, well);
      return List.of(now.promoted());
    }
    requireCaughtUp(id, "vote");
    requireQuorum("the vote of %s".formatted(id), voters, well);
    Configuration between = now.promoting(id);
    return List.of(between, between.promoted());
  }

  /// The next leader: `wanted`, or else the voter with the longest log.
  ///
  /// @throws MembershipRefusedException if that member cannot lead
  public String successor(Optional<String> wanted) {
    if (wanted.isPresent()) {
      requireMember(wanted.get());
      if (!now.isVoter(wanted.get())) {
        throw refused(
            "not-a-voter",
            wanted.get(),
            "a voter",
            "a learner",
            "%s is a learner, and only a voter can lead; promote it first".formatted(wanted.get()));
      }
      requireCaughtUp(wanted.get(), "lead");
      return wanted.get();
    }
    return health.successors(now.voters().keySet()).stream()
        .findFirst()
        .map(Progress::id)
        .orElseThrow(() ->
            refused(
                "no-successor",
                "cluster",
                "1 other voter responding within %d ms".formatted(health.lately().toMillis()),
                "0",
                "no other voter has responded within %d ms, so leadership cannot be transferred"
                    .formatted(health.lately().toMillis())));
  }

  /// The first step of a promotion raises the version. That must not refuse a repeat of the same
  /// request, as a client sends it after an election.
  private boolean wasBegunAt(long version, MembershipChange change) {
    return change instanceof MembershipChange.Promote promote
        && now.isPromoting(promote.id())
        && version == now.version() - 1;
  }

  private void requireVersion(long expected) {
    if (expected != now.version()) {
      throw refused(
          "configuration-changed",
          "cluster",
          "configuration %d".formatted(expected),
          "configuration %d".formatted(now.version()),
          "the members have changed: this was meant for configuration %d, and it is %d now; check 'holdfast cluster status'"
              .formatted(expected, now.version()));
    }
  }

  private void requireNoneInProgress(MembershipChange change) {
    now.promoting()
        .filter(member -> !concerns(change, member.id()))
        .ifPresent(member -> {
          throw refused(
              "change-under-way",
              member.id(),
              "1 change at a time",
              "the promotion of %s".formatted(member.id()),
              "the promotion of %s is not finished; finish it with 'promote %s', or give it up with 'remove %s'"
                  .formatted(member.id(), member.id(), member.id()));
        });
  }

  private static boolean concerns(MembershipChange change, String id) {
    return switch (change) {
      case MembershipChange.Add _ -> false;
      case MembershipChange.Promote promote -> promote.id().equals(id);
      case MembershipChange.Remove remove -> remove.id().equals(id);
    };
  }

  private void requireNew(Member member) {
    String id = member.id();
    if (now.removed().contains(id)) {
      throw refused(
          "member-was-removed",
          id,
          "an id that no member ever had",
          id,
          "%s was a member and was removed; ids cannot be reused, so give the new member another one"
              .formatted(id));
    }
    if (now.member(id).isPresent()) {
      throw refused(
          "member-exists",
          id,
          "an id that no member has",
          now.member(id).get().raft(),
          "%s is a member already, at other addresses: Raft %s"
              .formatted(id, now.member(id).get().raft()));
    }
    for (Member other : now.members().values()) {
      if (other.raft().equals(member.raft())
          || !member.grpc().isEmpty() && other.grpc().equals(member.grpc())) {
        throw refused(
            "address-in-use",
            id,
            "addresses of its own",
            other.id(),
            "%s would have an address of %s: Raft %s, gRPC %s"
                .formatted(id, other.id(), other.raft(), other.grpc()));
      }
    }
    if (now.members().size() >= MEMBERS_MAX) {
      throw refused(
          "too-many-members",
          "cluster",
          "%d members".formatted(MEMBERS_MAX),
          "%d, and 1 more".formatted(now.members().size()),
          "the cluster has %d members, and %d are allowed"
              .formatted(now.members().size(), MEMBERS_MAX));
    }
  }

  private void requireMember(String id) {
    if (now.member(id).isEmpty()) {
      throw refused(
          "no-such-member",
          id,
          String.join(", ", now.members().keySet()),
          id,
          "%s is no member; the members are %s"
              .formatted(id, String.join(", ", now.members().keySet())));
    }
  }

  private void requireCaughtUp(String id, String purpose) {
    if (!health.isWell(id)) {
      String since =
          health
              .of(id)
              .filter(Progress::heard)
              .map(it -> "%d ms ago".formatted(it.sinceHeard().toMillis()))
              .orElse("before the leader changed");
      throw refused(
          "not-heard-of",
          id,
          "a response within %d ms".formatted(health.lately().toMillis()),
          since,
          "%s cannot %s: it last responded %s, and must have responded within %d ms; check that it is running"
              .formatted(id, purpose, since, health.lately().toMillis()));
    }
    health
        .of(id)
        .filter(progress -> progress.lag() > LAG_MAX)
        .ifPresent(progress -> {
          throw refused(
              "lags-behind",
              id,
              "%d entries".formatted(LAG_MAX),
              "%d entries".formatted(progress.lag()),
              "%s cannot %s yet: it is %d log entries behind, and %d are allowed; wait until it has caught up"
                  .formatted(id, purpose, progress.lag(), LAG_MAX));
        });
  }

  /// After the change a majority of `voters` has to be there, or the cluster could not even change
  /// back.
  private void requireQuorum(String what, Collection<String> voters, Collection<String> well) {
    if (voters.isEmpty()) {
      throw refused(
          "last-voter", "cluster", "1 voter", "0", "%s would leave no voter".formatted(what));
    }
    int needed = Configuration.majorityOf(voters.size());
    if (well.size() < needed) {
      throw refused(
          "would-lose-quorum",
          "cluster",
          "%d of %d voters responding within %d ms"
              .formatted(needed, voters.size(), health.lately().toMillis()),
          Integer.toString(well.size()),
          ("%s would lose the quorum: of the resulting voters, %s, %d must be reachable and %d responded within %d ms (%s); bring back or replace the others first")
              .formatted(
                  what,
                  String.join(", ", voters),
                  needed,
                  well.size(),
                  health.lately().toMillis(),
                  well.isEmpty() ? "none" : String.join(", ", well)));
    }
  }

  private static MembershipRefusedException refused(
      String rule, String subject, String limit, String figure, String message) {
    return new MembershipRefusedException(rule, subject, limit, figure, message);
  }
}
