/// Reads the record sets of one name from YAML, in the layout of octoDNS with Holdfast's additions.
///
/// [dev.holdfast.agents.planfile.record.YamlEntryReader] is the only entry. It reads the name, and
/// passes each record set to `RecordReader`. `ValueReader` turns each value into the text form of a
/// record, which [dev.holdfast.dns.text] parses. `PoolReader` and `HealthCheckReader` read pools
/// and their check, and `AliasReader` reads an ALIAS.
///
/// `ShortForm` builds the same pools from a list of values and the URL of a check.
///
/// Invariant: the result depends only on the entry, its zone and the options of its file. So an
/// entry whose text has not changed need not be read again.
package dev.holdfast.agents.planfile.record;
