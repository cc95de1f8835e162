package onsite.catalog.guide;

import java.util.List;
import java.util.Optional;

/// Metadata that spans problems: the roadmap, company tags, and coverage of the interview guide.
///
/// @param roadmap empty if its file is missing or invalid
/// @param companies in file order; empty if their file is missing or invalid
/// @param coverage empty if its file is missing or invalid
public record Guide(Optional<Roadmap> roadmap, List<CompanyTags> companies, Optional<GuideCoverage> coverage) {
    public static final Guide NONE = new Guide(Optional.empty(), List.of(), Optional.empty());

    public Guide {
        companies = List.copyOf(companies);
    }
}
