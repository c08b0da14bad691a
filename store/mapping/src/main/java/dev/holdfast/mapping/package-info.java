/// Converts between the messages of the API and the records of the protocol, for nodes, agents and
/// commands alike. Each `...Messages` class has both directions for one subject. A conversion that
/// only nodes need is in `dev.holdfast.server.translation`.
///
/// One reader serves requests and responses, and its [dev.holdfast.mapping.Field] selects the
/// rules:
///
/// - With the path of a field in a request, the reader applies the limits of the API. Its error
///   names the path, such as `record_sets[3].values[0]`.
/// - With `Field.FROM_NODE`, the reader accepts all that the record can hold, so that a client can
///   read what a node of another release has stored.
///
/// Invariant: a record reads back from its message as an equal record, except for the parts that
/// `RoundTripTest` lists. That test fails if a record or a message gains a field that is not
/// mapped.
package dev.holdfast.mapping;
