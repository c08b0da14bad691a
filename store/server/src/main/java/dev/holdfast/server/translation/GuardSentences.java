package dev.holdfast.server.translation;

import static dev.holdfast.server.translation.RefusalSentence.always;
import static dev.holdfast.server.translation.RefusalSentence.rule;
import static dev.holdfast.server.translation.RefusalSentence.where;

import dev.holdfast.guard.AllowedNetworks;
import dev.holdfast.guard.Families;
import dev.holdfast.guard.Guards;
import dev.holdfast.guard.MaxEndpointsChanged;
import dev.holdfast.guard.MaxRemoval;
import dev.holdfast.guard.MinAddresses;
import dev.holdfast.guard.NeverEmpty;
import dev.holdfast.guard.TtlInRange;
import dev.holdfast.guard.Velocity;
import dev.holdfast.protocol.Rule;
import java.util.List;
import java.util.Map;

/// The sentences for the refusals of guards. The setting that counts is that of the zone or of the
/// endpoint.
final class GuardSentences {

  /// Stands for the setting that counts.
  static final String BY = "{by}";

  private static final String CHANGE_OR_OVERRIDE =
      "Change the endpoint's record sets, or grant {1} an override";

  static final Map<String, List<RefusalSentence>> BY_RULE =
      Map.ofEntries(
          rule(
              Guards.CNAME_ALONE,
              "Leave the CNAME or the other record sets out",
              where(
                  "no CNAME at a zone's apex",
                  ".*",
                  "{1} is the apex of its zone and cannot have a CNAME"),
              where(".*", "(.*)", "{1} cannot have these record sets: {2}")),
          rule(
              Rule.NOT_SIGNED,
              "'holdfast zone sign' signs it",
              always("Holdfast does not sign {1}")),
          rule(
              Rule.NO_SECRET,
              "Configure the same secret file on all nodes; 'openssl rand -hex 32' makes its content",
              where(".*", "(.*)", "the keys of {1} need the cluster's secret, and {2}")),
          rule(
              Rule.KEYS_IN_USE,
              "Unsign it first, with 'holdfast zone unsign'",
              where("an unsigned zone", ".*", "{1} is signed, and its parent may have a DS"),
              where(
                  "the validity (.*)",
                  ".*",
                  "{1} is signed with a validity of {2}, on which its TTLs and waits depend"),
              where("no other step under way", "(.*)", "no key of {1} can be rolled: {2}")
                  .then("'holdfast zone signing' shows the next step"),
              always("{1} is signed already, with other keys or another algorithm")),
          rule(
              Guards.SIGNED_ZONE,
              "Sign the zone again and import it, or grant an override that names the zone",
              where(
                  "an import of (.*) with new signatures, .*",
                  ".*",
                  "a change of {1} would void the signatures of zone {2}, and resolvers would"
                      + " reject all of it"),
              where(
                      "the keys that sign it: (.*)",
                      "(.*)",
                      "{1} is signed with the keys {2}, and resolvers would reject {3}")
                  .then(
                      "Give its private keys with --ksk and --zsk, or sign beside the present"
                          + " signer with --shared"),
              where(
                      "at most (.*) other keys, of algorithm (.*)",
                      "(.*)",
                      "{1} can publish {2} keys of another signer, all of algorithm {3}; it has {4}")
                  .then(
                      "Roll the zone to algorithm 13 or 15 at that signer, and sign with the same"),
              where(
                  "a signed zone with serial (.*) or later",
                  "(.*)",
                  "the signed zone {1} has serial {3}, and secondaries have {2} already"),
              where("the signed file .*", ".*", "{1} answers, and the signed zone lacks it")
                  .then("Add it and sign the zone again, or replace the whole zone"),
              where(
                  "signatures that resolvers accept",
                  "(.*)",
                  "resolvers would reject zone {1}: {2}")),
          rule(
              NeverEmpty.RULE,
              "Give it another answer, or grant {1} an override",
              where(
                  "at least 1 (.*)",
                  "0 would be left of (\\d+) now live",
                  "{1} would have no {2} left; it has {3} now"),
              where(
                      "no new delegation .*",
                      "one at (.*)",
                      "a new delegation or DNAME at {2} would hide {1}")
                  .then("Move {1} away first, or grant it an override")),
          rule(
              MinAddresses.RULE,
              CHANGE_OR_OVERRIDE,
              where("at least (\\d+) .*", "1, .*", "{1} would have 1 address; {by} requires {2}"),
              where(
                  "at least (\\d+) .*",
                  "(\\d+), .*",
                  "{1} would have {3} addresses; {by} requires {2}")),
          rule(
              MaxRemoval.RULE,
              CHANGE_OR_OVERRIDE,
              where(
                  "at most (\\d+ %) .*",
                  "(.*)", "{1} would lose {3} addresses at once; {by} allows {2}")),
          rule(
              Velocity.RULE,
              CHANGE_OR_OVERRIDE,
              where(
                  "at most (\\d+ %) .* within (.*)",
                  "(\\d+ of \\d+), (.*)",
                  "{1} would lose {4} addresses within {3}, {5}; {by} allows {2}")),
          rule(
              MaxEndpointsChanged.RULE,
              "Enact it in smaller slices, or grant {1} an override",
              where(
                  "at most (\\d+ %) .*",
                  "(.*)", "{3} endpoints of zone {1} would change at once; the zone allows {2}")),
          rule(
              TtlInRange.RULE,
              CHANGE_OR_OVERRIDE,
              where(
                  "TTLs of (.*)",
                  "(.*) with (.*)",
                  "the TTL of {3} at {1} would be {4}; {by} allows {2}")),
          rule(
              Families.RULE,
              CHANGE_OR_OVERRIDE,
              where(
                  ".*",
                  "(.*) alone",
                  "{1} would have addresses of type {2} only; {by} requires both A and AAAA")),
          rule(
              AllowedNetworks.RULE,
              CHANGE_OR_OVERRIDE,
              where(
                  "addresses in (.*)",
                  "(.*)",
                  "{1} would have the address {3}; {by} allows addresses in {2}")));

  private GuardSentences() {}
}
