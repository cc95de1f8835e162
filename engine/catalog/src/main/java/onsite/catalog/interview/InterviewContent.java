package onsite.catalog.interview;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import onsite.catalog.Diagnostic;
import onsite.catalog.ProblemCatalog;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.HiringProcess;
import onsite.exercise.interview.InterviewDayGuide;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// The companies, bars, questions and other interview content of a content folder, with diagnostics for invalid
/// files.
///
/// @param frames for the round types that have one
/// @param process empty if its file couldn't be read
/// @param day empty if its file couldn't be read
/// @param diagnostics sorted by file and line
public record InterviewContent(
        SortedMap<Slug, Company> companies,
        Map<RoundType, RoundOutline> frames,
        Map<Bar, String> bars,
        Map<Bar, String> interviewers,
        QuestionBank questions,
        Optional<HiringProcess> process,
        Optional<InterviewDayGuide> day,
        List<StoryExample> examples,
        List<Diagnostic> diagnostics) {

    /// The themes of the behavioral questions that every company asks.
    public static final Set<String> COMMON_THEMES = Set.of("leadership", "problem-solving", "teamwork");

    public InterviewContent {
        companies = Collections.unmodifiableSortedMap(new TreeMap<>(companies));
        frames = Map.copyOf(frames);
        bars = Map.copyOf(bars);
        interviewers = Map.copyOf(interviewers);
        examples = List.copyOf(examples);
        diagnostics = diagnostics.stream().sorted().toList();
    }

    /// The closest one to a behavioral question.
    public Optional<StoryExample> example(Question question) {
        return examples.stream()
                .filter(each -> each.questions().contains(question.slug()))
                .findFirst();
    }

    /// Empty if its file couldn't be read.
    public String bar(Bar bar) {
        return bars.getOrDefault(bar, "");
    }

    /// How a language model holds this kind of round. Empty if its file couldn't be read.
    public String interviewerBrief(Bar kind) {
        return interviewers.getOrDefault(kind, "");
    }

    public Optional<Company> company(Slug slug) {
        return Optional.ofNullable(companies.get(slug));
    }

    /// The behavioral themes that set a company apart; may be empty.
    public List<QuestionTheme> principles(Company company) {
        return questions.themes().stream()
                .filter(theme -> theme.round() == RoundType.BEHAVIORAL && !COMMON_THEMES.contains(theme.id()))
                .filter(theme -> company.typical().themes().contains(theme.id()))
                .toList();
    }

    /// Reads `companies/` and `interview/`. Never throws on bad content: an author's error becomes a diagnostic.
    ///
    /// @param contentRoot the folder that holds both
    /// @param catalog the problems and topics that a company may refer to
    public static InterviewContent read(Path contentRoot, ProblemCatalog catalog) {
        return new InterviewReader(contentRoot, catalog).read();
    }
}
