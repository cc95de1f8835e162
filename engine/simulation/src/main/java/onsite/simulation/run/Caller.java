package onsite.simulation.run;

/// A callback for the end of a call.
interface Caller {
    void ended(boolean ok);
}
