package onsite.systemdesign;

import java.util.List;
import java.util.Optional;
import onsite.debrief.Ceiling;
import onsite.debrief.Fact;
import onsite.exercise.interview.Grade;
import onsite.systemdesign.grading.DesignMeasurement;

/// Looks things up in a measurement.
public final class Facts {
    private Facts() {}

    public static List<Fact> facts(DesignMeasurement measurement, String name) {
        return measurement.measured().facts().stream()
                .filter(fact -> fact.name().equals(name))
                .toList();
    }

    public static Fact fact(DesignMeasurement measurement, String name) {
        return facts(measurement, name).getFirst();
    }

    public static Optional<Grade> ceiling(DesignMeasurement measurement) {
        return measurement.measured().ceiling().map(Ceiling::grade);
    }

    public static String headline(DesignMeasurement measurement) {
        return String.join(" ", measurement.measured().headline());
    }
}
