/// The code with which all services read the store.
///
/// [Reads] finds a state that is as fresh as the caller demands, [Pagination] cuts a list into
/// pages, and [ResponseHeaders] names the revision of the response. [WatchStarter] continues a read
/// with the changes that the package `watch` keeps.
///
/// Invariant: a response is made from one immutable state.
package dev.holdfast.server.read;
