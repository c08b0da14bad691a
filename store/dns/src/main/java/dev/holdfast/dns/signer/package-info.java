/// Makes DNSSEC keys and signatures, and keeps the signatures. The lookup and zone transfers decide
/// what is signed; [dev.holdfast.signing.Signing] decides with which keys and for which time.
///
/// Invariant: equal record sets of equal zones get equal signatures at every node. Private keys
/// exist decrypted only in memory.
package dev.holdfast.dns.signer;
