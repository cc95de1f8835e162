package onsite.catalog.guide;

import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.YamlBinder;
import onsite.catalog.yaml.YamlLocations;
import onsite.exercise.Slug;

/// The schema and validation of `companies/tags.yaml`.
record CompanyTagsFile(List<Company> companies) {

    private record Company(String id, String name, List<Indication> indications) {}

    private record Indication(String about, String chapter, List<Slug> topics, List<Slug> problems) {}

    static Optional<List<CompanyTags>> read(String text, ProblemSlugIndex known, ErrorSink mistakes) {
        return new YamlBinder(mistakes)
                .defaultValue("topics", List.of())
                .defaultValue("problems", List.of())
                .check(Indication.class, (indication, at) -> check(indication, known, at))
                .read(text, CompanyTagsFile.class)
                .map(file ->
                        file.companies.stream().map(each -> tags(each, known)).toList());
    }

    private static void check(Indication indication, ProblemSlugIndex known, YamlLocations lines) {
        known.requireKnown(indication, indication.problems, lines);
        if (known.isWhole() && problems(indication, known).isEmpty()) {
            lines.of(indication).mistake("no problem is about this: name other topics or problems, or remove it");
        }
    }

    private static SortedSet<Slug> problems(Indication indication, ProblemSlugIndex known) {
        return known.selected(indication.problems, indication.topics);
    }

    private static CompanyTags tags(Company company, ProblemSlugIndex known) {
        return new CompanyTags(
                company.id,
                company.name,
                company.indications.stream()
                        .map(each -> new CompanyTags.Indication(each.about, each.chapter, problems(each, known)))
                        .toList());
    }
}
