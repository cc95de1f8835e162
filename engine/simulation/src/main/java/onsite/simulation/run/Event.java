package onsite.simulation.run;

/// A scheduled simulation event.
abstract class Event {
    abstract void happen();
}
