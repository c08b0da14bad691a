/// Samples the requests of the DNS server, and counts the most frequent names, client networks and
/// response codes.
///
/// Each answering thread has a [TrafficSampler], which selects requests for the [TrafficLists] and
/// for dnstap. No traffic can make the statistics grow beyond a fixed size.
package dev.holdfast.dns.traffic;
