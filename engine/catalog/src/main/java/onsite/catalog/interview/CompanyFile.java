package onsite.catalog.interview;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import onsite.catalog.Catalog;
import onsite.catalog.yaml.Binder;
import onsite.catalog.yaml.Lines;
import onsite.catalog.yaml.Mistakes;
import onsite.exercise.Difficulty;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Company.Basis;
import onsite.exercise.interview.Company.Fact;
import onsite.exercise.interview.Company.Trait;
import onsite.exercise.interview.Company.Typical;
import onsite.exercise.interview.Phase;
import onsite.exercise.interview.Round;
import onsite.exercise.interview.RoundType;
import onsite.exercise.interview.Theme;

/// The schema and validation of `companies/SLUG.yaml`.
record CompanyFile(
        String name,
        List<Trait> focus,
        List<String> style,
        Basis basis,
        List<Rounds> rounds,
        List<String> tips,
        Optional<Typical> typical,
        List<Trait> culture,
        List<Fact> facts) {

    /// One round, or several identical ones.
    ///
    /// @param name defaults to the type's label
    /// @param questions defaults to the type's usual count
    private record Rounds(
            Phase phase,
            RoundType type,
            Optional<String> name,
            Set<RoundType> also,
            int minutes,
            Optional<Integer> questions,
            int times,
            Set<Difficulty> difficulty,
            Optional<String> onlyFor,
            boolean veto,
            List<String> lookedFor) {

        List<Round> all() {
            var round = new Round(
                    phase,
                    type,
                    name.orElse(type.label()),
                    also,
                    minutes,
                    questions.orElse(type.questionsUsual()),
                    difficulty,
                    onlyFor,
                    veto,
                    lookedFor);
            return Collections.nCopies(times, round);
        }
    }

    /// Reports unknown exercises but keeps the company, because the exercise may just be broken.
    static Optional<Company> read(Slug slug, String text, Mistakes mistakes, Catalog catalog, Questions questions) {
        var binder = new Binder(mistakes)
                .key("source", "rounds")
                .range("minutes", Round.MINUTES.least(), Round.MINUTES.most())
                .range("questions", Round.QUESTIONS.least(), Round.QUESTIONS.most())
                .range("times", 1, 4)
                .usual("also", Set.of())
                .usual("times", 1)
                .usual("difficulty", EnumSet.allOf(Difficulty.class))
                .usual("veto", false)
                .usual("topics", Set.of())
                .usual("problems", Set.of())
                .usual("themes", Set.of())
                .usual("questions", Set.of())
                .usual("culture", List.of())
                .usual("facts", List.of())
                .range("year", 2000, 2100)
                .check(Rounds.class, CompanyFile::checkAlso);
        Optional<CompanyFile> file = binder.read(text, CompanyFile.class);
        file.flatMap(CompanyFile::typical)
                .ifPresent(typical ->
                        requireKnown(typical, binder.lines(), catalog.problems().values(), questions));
        return file.map(company -> company.named(slug));
    }

    private Company named(Slug slug) {
        return new Company(
                slug,
                name,
                focus,
                style,
                basis,
                rounds.stream().flatMap(each -> each.all().stream()).toList(),
                tips,
                typical.orElse(new Typical(Set.of(), Set.of(), Set.of(), Set.of())),
                culture,
                facts);
    }

    private static void checkAlso(Rounds round, Lines lines) {
        if (round.also.contains(round.type)) {
            lines.of(round, "also")
                    .mistake(round.type.id()
                            + " is already the type of this round: remove it, or set"
                            + " questions to ask more of them");
        }
    }

    private static void requireKnown(Typical typical, Lines lines, Collection<Problem> problems, Questions questions) {
        lines.requireKnown(
                typical,
                "topics",
                typical.topics(),
                problems.stream().flatMap(p -> p.topics().stream()).toList(),
                "problem with the topic");
        lines.requireKnown(
                typical,
                "problems",
                typical.problems(),
                problems.stream().map(p -> p.slug().text()).toList(),
                "problem");
        lines.requireKnown(
                typical,
                "themes",
                typical.themes(),
                questions.themes().stream().map(Theme::id).toList(),
                "theme");
        lines.requireKnown(
                typical,
                "questions",
                typical.questions(),
                questions.questions().keySet().stream().map(Slug::text).toList(),
                "question");
    }
}
