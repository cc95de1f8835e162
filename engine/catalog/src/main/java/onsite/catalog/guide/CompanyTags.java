package onsite.catalog.guide;

import java.util.Collections;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import onsite.exercise.Slug;

/// The topics and problems that a company tends to ask, according to the interview guide.
///
/// @param id a slug, used in URLs
public record CompanyTags(String id, String name, List<Indication> indications) {

    /// @param about what the company asks, in a few words
    /// @param chapter the guide's chapter that says so
    /// @param problems the matching catalog problems; at least one
    public record Indication(String about, String chapter, SortedSet<Slug> problems) {
        public Indication {
            problems = Collections.unmodifiableSortedSet(new TreeSet<>(problems));
        }
    }

    public CompanyTags {
        indications = List.copyOf(indications);
    }

    public boolean names(Slug problem) {
        return indications.stream().anyMatch(i -> i.problems().contains(problem));
    }
}
