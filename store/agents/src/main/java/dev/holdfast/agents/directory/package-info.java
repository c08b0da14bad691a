/// Keeps the contents of a planner's files current.
///
/// [dev.holdfast.agents.directory.WatchedDirectory] is the entry. Its caller's thread never
/// accesses the file system: `TopDirectory` lists the directory in one thread, and a `WatchedZone`
/// for each zone checks and reads that zone's files in the threads of `ReaderPool`. Events of the
/// file system show which files to check, and a rolling scan finds the changes for which there was
/// no event. Parsing and combining belong to [dev.holdfast.agents.planfile].
///
/// Invariant: the contents of a zone come from one reading of complete files without an error. A
/// zone whose newest files are not such keeps its contents, and delays no other zone.
///
/// Invariant: the commit or number of a zone is that of its contents in force. `CheckoutFinder`
/// establishes it in a thread of its own, and `WatchedCheckouts` keeps the two together.
/// [dev.holdfast.agents.directory.FilesCheckout] does the same for files that are read once.
package dev.holdfast.agents.directory;
