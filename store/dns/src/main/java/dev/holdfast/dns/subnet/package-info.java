/// Chooses the variant of a record set for a client, by its subnet (RFC 7871) or its place.
///
/// [dev.holdfast.dns.subnet.VariantSelector] makes the choice for the `responder` package and for
/// the API. [dev.holdfast.dns.subnet.GeoIpFile] loads the places from a file on the node.
///
/// Invariant: every address within the scope of a choice gets the same variant and the same scope.
/// So scopes never overlap, and a resolver's cache cannot hide one rule behind another.
package dev.holdfast.dns.subnet;
