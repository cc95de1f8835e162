package onsite.simulation.run;

/// A callback for the end of a call.
interface CallListener {
    void ended(boolean ok);
}
