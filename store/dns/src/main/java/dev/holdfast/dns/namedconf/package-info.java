/// Reads the configuration of BIND, to find its primary zones and their files.
///
/// `Tokens` splits a file into words, and `StatementReader` makes `Statement`s of them and follows
/// the includes. `BindTree` finds each file that they name, also in a copy of BIND's directories.
/// `NamedConf` selects the zones, which [dev.holdfast.dns.zonefile] then reads, and
/// `BindCounterparts` says what takes the place of everything else.
///
/// Invariant: no message has the secret of a key. Messages repeat only keywords, and the names of
/// files, zones, views and keys.
package dev.holdfast.dns.namedconf;
