/// Reads git repositories with JGit: the commit that is checked out, its files, and its ancestors.
///
/// [dev.holdfast.agents.git.GitDirectory] finds a repository without loading JGit, and
/// [dev.holdfast.agents.git.GitRepository] reads it. No type of JGit leaves this package.
///
/// Invariant: nothing here writes a file, starts a process or uses the network. A repository may
/// therefore be read-only or belong to another user.
package dev.holdfast.agents.git;
