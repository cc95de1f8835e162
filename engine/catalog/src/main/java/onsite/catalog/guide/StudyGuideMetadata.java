package onsite.catalog.guide;

import java.util.List;
import java.util.Optional;

/// Metadata that spans problems: the roadmap, company tags, and coverage of the interview guide.
///
/// @param roadmap empty if its file is missing or invalid
/// @param companies in file order; empty if their file is missing or invalid
/// @param coverage empty if its file is missing or invalid
public record StudyGuideMetadata(
        Optional<Roadmap> roadmap, List<CompanyTags> companies, Optional<GuideCoverage> coverage) {
    public static final StudyGuideMetadata NONE = new StudyGuideMetadata(Optional.empty(), List.of(), Optional.empty());

    public StudyGuideMetadata {
        companies = List.copyOf(companies);
    }
}
