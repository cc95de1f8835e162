package onsite.sql;

import java.util.List;
import onsite.exercise.Evidence;

/// The tables, plans and notes that explain an SQL verdict, in display order.
public record SqlEvidence(List<Exhibit> exhibits) implements Evidence {
    public SqlEvidence {
        exhibits = List.copyOf(exhibits);
    }
}
