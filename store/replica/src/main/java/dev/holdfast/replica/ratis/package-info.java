/// Apache Ratis inside this process, and all code that changes it or works around it.
///
/// [dev.holdfast.replica.ratis.EmbeddedRaft] starts the Raft server with
/// [dev.holdfast.replica.ratis.RaftSettings]. [dev.holdfast.replica.ratis.Proposals] passes log
/// entries to it, and it passes committed entries to [dev.holdfast.replica.ratis.RaftStateMachine].
/// [dev.holdfast.replica.ratis.RatisMembers] changes the members. Most other classes are patches,
/// and the comment of each names the defect of Ratis that makes it necessary. `ratis/README.md`
/// lists all patches with their tests. Go through that list when you upgrade Ratis.
///
/// Invariant: only this package uses the implementation classes of Ratis, or reads its log files.
/// Other packages may use its public interfaces, its messages and its copy of gRPC.
package dev.holdfast.replica.ratis;
