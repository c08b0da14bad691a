/// Explanations of DNS answers, in the sentences that both the command and the console show.
///
/// [ExplainService] serves the explanations.
///
/// [dev.holdfast.server.explain.Route] follows a query with the lookup of the DNS server, and
/// [dev.holdfast.server.explain.Explanation] collects the facts about each name on that route.
///
/// Invariants: this package has no rule of its own for lookups, selections or refusals; it shows
/// nothing of a name that the caller may not read; and it reads only the names on the route to
/// explain a present answer.
package dev.holdfast.server.explain;
