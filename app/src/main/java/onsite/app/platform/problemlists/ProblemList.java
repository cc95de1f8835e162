package onsite.app.platform.problemlists;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.registry.Curriculum;
import onsite.app.platform.registry.ExerciseNote;
import onsite.app.platform.registry.LessonCatalog;
import onsite.app.platform.registry.PersonalList;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.app.platform.web.FormParams;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.ReportedProblems;

/// Coding problems to filter by, or for a plan to follow: a well-known list, a company's, the candidate's own, or their
/// stars.
///
/// @param problems those that Onsite has
/// @param size the number of problems that count toward progress, with those that Onsite lacks
/// @param sections all its rows, in order
public record ProblemList(String id, String name, Kind kind, Set<Slug> problems, int size, List<Section> sections) {
    public static final String STARRED = "starred";

    /// The problems of all learning paths, for beginners.
    public static final String PATHS = Curriculum.LIST;

    public enum Kind {
        /// Its order means nothing, so pages show it by chapter.
        UNORDERED,
        PERSONAL,
        /// Its id is the company's slug.
        COMPANY
    }

    /// @param name empty if the list has no tiers
    public record Section(String name, List<ListedProblem> rows) {
        public Section {
            rows = List.copyOf(rows);
        }
    }

    public ProblemList {
        problems = Set.copyOf(problems);
        sections = List.copyOf(sections);
    }

    public static List<ProblemList> wellKnown(LoadedContent content) {
        return Stream.concat(
                        CuratedProblemList.of(content).stream().map(list -> list.in(content.catalog())),
                        paths(content).stream())
                .toList();
    }

    private static Optional<ProblemList> paths(LoadedContent content) {
        Stream<String> slugs = LessonCatalog.of(content).paths().stream()
                .flatMap(path -> path.problems().stream())
                .filter(id -> content.catalog().problem(id).isPresent())
                .map(id -> id.slug().text());
        return Optional.of(unordered(PATHS, "Learning paths", slugs)).filter(list -> list.size > 0);
    }

    public boolean isOrdered() {
        return kind != Kind.UNORDERED;
    }

    public boolean isPaths() {
        return id.equals(PATHS);
    }

    /// One person's lists, and their starred problems if they have any.
    public static List<ProblemList> personal(Journal journal) {
        JournalEntries<PersonalList> own = journal.entries(PersonalList.KIND);
        List<ProblemList> lists = new ArrayList<>(own.cached(
                "lists",
                () -> own.current().stream()
                        .map(entry ->
                                of(entry.id(), entry.body().name(), Kind.PERSONAL, List.of(section(entry.body()))))
                        .toList()));
        String prefix = ExerciseId.PROBLEM + ":";
        List<String> starred = journal.entries(ExerciseNote.STAR).current().stream()
                .map(JournalEntry::id)
                .filter(id -> id.startsWith(prefix))
                .map(id -> id.substring(prefix.length()))
                .filter(Slug::isSlug)
                .toList();
        if (!starred.isEmpty()) {
            lists.add(unordered(STARRED, "Starred", starred.stream()));
        }
        return lists;
    }

    private static Section section(PersonalList list) {
        List<ListedProblem> rows = ours(list.problems().stream().map(Slug::new));

        for (int i = 0; i < list.missing().size(); i++) {
            PersonalList.Detail detail = list.details().get(i);
            rows.add(
                    Math.min(detail.place(), rows.size()),
                    MissingProblem.named(list.missing().get(i), detail.link(), detail.difficulty()));
        }
        return new Section("", rows);
    }

    /// The list that the candidate attached to a company, or else its reports; empty if it has neither.
    public static Optional<ProblemList> of(Company company, Journal journal) {
        return company.reported()
                .map(reported -> of(
                        company.slug().text(),
                        nameOf(company),
                        Kind.COMPANY,
                        reported.isOwn() ? attached(reported, journal) : tiers(reported)));
    }

    static String nameOf(Company company) {
        return company.isKind()
                ? "Problems at " + company.name().toLowerCase(Locale.ROOT)
                : company.name() + "'s problems";
    }

    /// Whether a company's problems come from this list of the candidate's.
    boolean isBehind(ReportedProblems reported) {
        return reported.isOwn() && name.equals(reported.source()) && problems.containsAll(reported.all());
    }

    private static List<Section> attached(ReportedProblems reported, Journal journal) {
        return personal(journal).stream()
                .filter(list -> list.isBehind(reported))
                .map(ProblemList::sections)
                .findFirst()
                .orElseGet(() -> List.of(new Section("", ours(reported.all().stream()))));
    }

    private static List<Section> tiers(ReportedProblems reported) {
        Iterator<String> missing = reported.missing().iterator();
        List<Section> sections = new ArrayList<>();
        for (int tier = 0; tier < reported.tiers().size(); tier++) {
            List<ListedProblem> rows = ours(reported.tiers().get(tier).stream());
            reported.missingAt().get(tier).forEach(place -> rows.add(place, MissingProblem.inContent(missing.next())));
            sections.add(new Section(ReportedProblems.TIER_NAMES.get(tier), rows));
        }
        return sections;
    }

    /// The result is mutable.
    static List<ListedProblem> ours(Stream<Slug> slugs) {
        return slugs.distinct().map(ListedProblem.Ours::new).collect(Collectors.toCollection(ArrayList::new));
    }

    private static ProblemList unordered(String id, String name, Stream<String> slugs) {
        return of(id, name, Kind.UNORDERED, List.of(new Section("", ours(slugs.map(Slug::new)))));
    }

    private static ProblemList of(String id, String name, Kind kind, List<Section> sections) {
        List<ListedProblem> rows =
                sections.stream().flatMap(section -> section.rows().stream()).toList();
        Set<Slug> problems = rows.stream()
                .flatMap(row -> row instanceof ListedProblem.Ours(Slug slug) ? Stream.of(slug) : Stream.empty())
                .collect(Collectors.toSet());
        return new ProblemList(id, name, kind, problems, rows.size(), sections);
    }

    public Stream<ListedProblem> rows() {
        return sections.stream().flatMap(section -> section.rows().stream());
    }

    public List<MissingProblem> missing() {
        return rows().filter(MissingProblem.class::isInstance)
                .map(MissingProblem.class::cast)
                .toList();
    }

    public boolean has(ExerciseInfo exercise) {
        return exercise.id().is(ExerciseId.PROBLEM)
                && problems.contains(exercise.id().slug());
    }

    /// The URL of its problems.
    public String address() {
        return FormParams.address(ProblemQuery.PATH, Map.of(kind == Kind.COMPANY ? "company" : "list", id));
    }

    /// The URL of the page that has this row.
    public String address(MissingProblem row) {
        return row.addressOn(address());
    }
}
