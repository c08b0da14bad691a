/// Split-horizon DNS and GeoDNS: chooses the variant of a record set for a client, by its subnet
/// (EDNS Client Subnet, RFC 7871) or its location.
///
/// [dev.holdfast.dns.subnet.VariantSelector] makes the choice for the `responder` package and for
/// the API. [dev.holdfast.dns.subnet.GeoIpFile] loads the GeoIP database from a file on the node.
/// [dev.holdfast.dns.subnet.InternalNetworks] lists the subnets that outside senders may not claim.
///
/// Invariant: every address within the scope of a choice gets the same variant and the same scope.
/// So scopes never overlap, and a resolver's cache cannot hide one rule behind another.
package dev.holdfast.dns.subnet;
