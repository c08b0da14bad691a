/// The health of backends: what planners report, and what the store has concluded from that.
///
/// Several planners check the same backends. A backend is down only while more than half of their
/// votes say so, so that the network trouble of one planner changes no answer. [BackendReports]
/// expire, and show who is checking. [Verdicts] last, and decide the answers.
package dev.holdfast.backend;
