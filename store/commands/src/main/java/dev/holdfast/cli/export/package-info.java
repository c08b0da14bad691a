/// `holdfast zone export`, which writes a live zone as a zone file. The text of zone files belongs
/// to [dev.holdfast.dns.zonefile].
///
/// Invariant: an export shows the zone at one revision, and reports what the file lacks, such as
/// weights and variants.
package dev.holdfast.cli.export;
