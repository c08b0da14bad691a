/// Turns the octets of a request into the octets of a response, for one version of the zones.
///
/// It has no sockets and no threads; the package `server` passes requests in and sends the
/// responses. The lookup is deterministic; [dev.holdfast.dns.responder.WeightedDraw] then selects
/// among weighted addresses, and [dev.holdfast.dns.responder.Rotation] orders the others.
///
/// Over UDP, a [dev.holdfast.dns.responder.CachedResponder] answers most queries from *compiled
/// answers*: responses that were written in wire format once, and are then only copied. It must
/// send exactly what the [dev.holdfast.dns.responder.Responder] would send.
///
/// Invariants: for any octets, the responder returns a reply or silence and throws nothing; it
/// never responds to a response; a reply over UDP fits the client's limit; an address of weight 0
/// is answered only where all weights of its set are 0.
package dev.holdfast.dns.responder;
