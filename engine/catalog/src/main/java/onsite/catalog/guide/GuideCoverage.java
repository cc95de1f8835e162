package onsite.catalog.guide;

import java.util.List;
import onsite.exercise.Slug;

/// Maps the interview guide's algorithms to the problems that exercise them.
public record GuideCoverage(List<Section> sections) {

    /// @param chapter the guide's chapter
    /// @param name the section's name
    public record Section(String chapter, String name, List<Item> items) {
        public Section {
            items = List.copyOf(items);
        }
    }

    /// An algorithm, a pattern or a worked example.
    ///
    /// @param problems at least one; may include problems that aren't in the catalog yet
    public record Item(String name, List<Slug> problems) {
        public Item {
            problems = List.copyOf(problems);
        }
    }

    public GuideCoverage {
        sections = List.copyOf(sections);
    }
}
