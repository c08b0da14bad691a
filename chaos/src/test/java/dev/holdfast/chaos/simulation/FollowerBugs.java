package dev.holdfast.chaos.simulation;

import static dev.holdfast.chaos.simulation.Mutation.PROTOCOL;
import static dev.holdfast.chaos.simulation.Mutation.edit;

import dev.holdfast.chaos.simulation.follower.FollowersAgree;
import java.util.List;

/// Followers that ignore one kind of change. The simulation of the protections must find that they
/// differ from new ones.
final class FollowerBugs {

  private static final String SERVER = "../store/server/src/main/java/dev/holdfast/server/";
  private static final List<String> STALE = List.of(FollowersAgree.PROMISE);

  private FollowerBugs() {}

  static List<Mutation> all() {
    return List.of(
        Mutation.of(
                "the waiting names ignore freezes",
                STALE,
                edit(
                    SERVER + "drift/WaitingNames.java",
                    "case FreezesChanged it -> ofFreezes(it);",
                    "case FreezesChanged _ -> {}"))
            .from(11),
        Mutation.of(
                "the pools of checks ignore written names",
                STALE,
                edit(
                    SERVER + "backend/DefinedPools.java",
                    "case NamesWritten it -> redefines(it);",
                    "case NamesWritten _ -> false;"))
            .from(11),
        Mutation.of(
                "the index of answers ignores drains",
                STALE,
                edit(
                    PROTOCOL + "protocol/refresh/AnswerIndex.java",
                    "case DrainsChanged it -> drained = ofDrains(it);",
                    "case DrainsChanged _ -> {}"))
            .from(22),
        Mutation.of(
                "the feed of definitions ignores deleted plans",
                STALE,
                edit(
                    SERVER + "planner/DefinitionFeed.java",
                    "it.unsealed().forEach(plan -> addWaiting(plan, before, seen));",
                    ""))
            .from(88));
  }
}
