package onsite.simulation.run;

import onsite.simulation.design.RequestKind;

/// A limit of an objective that a run violated.
///
/// @param phase the part of the run between two events
/// @param request the kind of request
/// @param percentile of a latency; 0 otherwise
/// @param measured seconds, a share, a number of requests, or requests per second
/// @param limit in the same unit
public record ObjectiveViolation(
        PhaseReport phase, RequestKind request, Measure measure, double percentile, double measured, double limit) {

    public enum Measure {
        /// The share of requests that failed.
        ERRORS,
        LATENCY,
        /// The time until everything that a request started has ended.
        DONE,
        /// Requests per second that succeeded, compared with those that arrived, if requests piled
        /// up.
        BACKLOG,
        /// The number of requests that took effect more than once.
        TWICE,
        /// The number of requests that took effect, and still failed.
        UNRECORDED
    }
}
