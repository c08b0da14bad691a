/// A small stand-in for the system that failed on 19 October 2025. It is used for comparison only.
///
/// [OutageDns] keeps records and accepts atomic batches of changes, as hosted DNS services do, and
/// [OutageResponder] answers from it over UDP. [OutageEnactor]s apply the plans of a
/// [OutagePlanStore]: they check once, at the start, that a plan is new; then they write one
/// endpoint after the other, each under the lock of its zone; then they delete plans many
/// generations older, with their records.
///
/// No fault is built in. The failure follows from the rules: the lock names a holder and a time but
/// no plan; the check is made only once; cleanup looks at the age of a plan and not at what is
/// live; and each install points a rollback record to the last active plan. One enactor that is
/// late at the wrong moment is enough. With [OutageRules#fenced] the lock record also holds the
/// plan's generation, which the write compares, and the same schedule does no harm.
package dev.holdfast.chaos.incident.outage;
