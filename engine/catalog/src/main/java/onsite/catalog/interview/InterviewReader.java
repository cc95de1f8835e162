package onsite.catalog.interview;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import onsite.catalog.Diagnostics;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.file.UnreadableFileException;
import onsite.catalog.file.UntrustedFolder;
import onsite.catalog.text.ErrorText;
import onsite.catalog.yaml.ErrorSink;
import onsite.catalog.yaml.UniqueIdCheck;
import onsite.exercise.Slug;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.HiringProcess;
import onsite.exercise.interview.InterviewDayGuide;
import onsite.exercise.interview.Question;
import onsite.exercise.interview.QuestionTheme;
import onsite.exercise.interview.RoundOutline;
import onsite.exercise.interview.RoundType;

/// Reads `companies/` and `interview/`. Continues after an error, so that every file gets its diagnostics.
final class InterviewReader {
    private static final String COMPANIES = "companies";
    private static final String INTERVIEW = "interview";
    private static final String QUESTIONS = "questions";
    private static final String BARS = "bars";
    private static final String INTERVIEWERS = "interviewers";
    private static final String STORIES = "stories.yaml";
    private static final String YAML = ".yaml";
    private static final List<String> FILES =
            List.of("frame.yaml", "process.yaml", "day.yaml", STORIES, QUESTIONS, BARS, INTERVIEWERS, "briefs");

    /// The company tags file, which is in the same folder as the companies but is read elsewhere.
    private static final String TAGS = "tags.yaml";

    private static final List<String> QUESTION_FILES = Stream.of(RoundType.values())
            .filter(type -> !type.takesProblems())
            .map(type -> type.id() + YAML)
            .toList();

    private final Path contentRoot;
    private final ProblemCatalog catalog;
    private final Diagnostics diagnostics = new Diagnostics();

    InterviewReader(Path contentRoot, ProblemCatalog catalog) {
        this.contentRoot = contentRoot;
        this.catalog = catalog;
    }

    InterviewContent read() {
        Map<RoundType, RoundOutline> frames = Map.of();

        var questions = new QuestionBank(List.of(), new TreeMap<>());
        Optional<HiringProcess> process = Optional.empty();
        Optional<InterviewDayGuide> day = Optional.empty();
        List<StoryExample> examples = List.of();
        Map<Bar, String> bars = Map.of();
        Map<Bar, String> interviewers = Map.of();
        Path shown = Path.of(INTERVIEW);
        try {
            UntrustedFolder folder = UntrustedFolder.open(contentRoot).folder(INTERVIEW);
            reportUnknownFiles(folder, shown);
            frames = file(folder, shown, "frame.yaml", InterviewFiles::frames).orElse(Map.of());

            process = file(folder, shown, "process.yaml", InterviewFiles::process);
            day = file(folder, shown, "day.yaml", InterviewFiles::day);
            questions = questions(folder, shown.resolve(QUESTIONS));
            if (folder.has(STORIES)) {
                examples = file(folder, shown, STORIES, InterviewFiles::stories).orElse(List.of());
            }
            bars = textsByKind(folder, BARS);
            interviewers = textsByKind(folder, INTERVIEWERS);
        } catch (UnreadableFileException e) {
            diagnostics.add(shown, e);
        }
        SortedMap<Slug, Company> companies = companies(questions);
        return new InterviewContent(
                companies, frames, bars, interviewers, questions, process, day, examples, diagnostics.all());
    }

    private void reportUnknownFiles(UntrustedFolder folder, Path shown) throws UnreadableFileException {
        for (String name : folder.names()) {
            if (!FILES.contains(name)) {
                diagnostics.add(
                        shown.resolve(name),
                        0,
                        ErrorText.quoted(name)
                                + " does not belong in this folder, which holds "
                                + String.join(", ", FILES)
                                + ErrorText.suggestion(name, FILES));
            }
        }
    }

    private <T> Optional<T> file(
            UntrustedFolder folder, Path shown, String name, BiFunction<String, ErrorSink, Optional<T>> reader) {
        Path file = shown.resolve(name);
        try {
            return reader.apply(folder.read(name), diagnostics.in(file));
        } catch (UnreadableFileException e) {
            diagnostics.add(file, e);
            return Optional.empty();
        }
    }

    private Map<Bar, String> textsByKind(UntrustedFolder interview, String name) {
        Path shown = Path.of(INTERVIEW, name);
        Map<Bar, String> texts = new HashMap<>();
        try {
            UntrustedFolder folder = interview.folder(name);
            Set<Bar> all = new LinkedHashSet<>(Bar.REQUIRED);
            folder.names().stream()
                    .filter(file -> file.endsWith(".md"))
                    .forEach(file -> all.add(new Bar(file.substring(0, file.length() - ".md".length()))));
            for (Bar bar : all) {
                file(folder, shown, bar.id() + ".md", (text, _) -> Optional.of(text.strip()))
                        .ifPresent(text -> texts.put(bar, text));
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(shown, e);
        }
        return texts;
    }

    private QuestionBank questions(UntrustedFolder interview, Path shown) {
        List<QuestionTheme> themes = new ArrayList<>();
        var questions = new TreeMap<Slug, Question>();
        var themeIds = new UniqueIdCheck();
        var slugs = new UniqueIdCheck();
        try {
            UntrustedFolder folder = interview.folder(QUESTIONS);
            for (String name : folder.names()) {
                Optional<RoundType> type = QUESTION_FILES.contains(name)
                        ? RoundType.of(name.substring(0, name.length() - YAML.length()))
                        : Optional.empty();
                if (type.isEmpty()) {
                    diagnostics.add(
                            shown.resolve(name),
                            0,
                            ErrorText.quoted(name)
                                    + " is not named after a type of round that asks questions: write "
                                    + String.join(", ", QUESTION_FILES)
                                    + ErrorText.suggestion(name, QUESTION_FILES));
                    continue;
                }
                file(
                                folder,
                                shown,
                                name,
                                (text, mistakes) -> QuestionsFile.read(
                                        type.get(),
                                        text,
                                        mistakes,
                                        themeIds.in(shown.resolve(name)),
                                        slugs.in(shown.resolve(name))))
                        .ifPresent(file -> {
                            themes.addAll(file.themes());
                            file.questions().forEach(q -> questions.put(q.slug(), q));
                        });
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(shown, e);
        }
        return new QuestionBank(themes, questions);
    }

    private SortedMap<Slug, Company> companies(QuestionBank questions) {
        var companies = new TreeMap<Slug, Company>();
        Path shown = Path.of(COMPANIES);
        try {
            UntrustedFolder folder = UntrustedFolder.open(contentRoot).folder(COMPANIES);
            for (String name : folder.names()) {
                if (!name.equals(TAGS)) {
                    company(folder, shown, name, questions)
                            .ifPresent(company -> companies.put(company.slug(), company));
                }
            }
        } catch (UnreadableFileException e) {
            diagnostics.add(shown, e);
        }
        return companies;
    }

    private Optional<Company> company(UntrustedFolder folder, Path shown, String name, QuestionBank questions) {
        String slug = name.endsWith(YAML) ? name.substring(0, name.length() - YAML.length()) : "";
        if (!Slug.isSlug(slug)) {
            diagnostics.add(
                    shown.resolve(name),
                    0,
                    ErrorText.quoted(name)
                            + " is not named like a company: write lower-case words joined by hyphens and .yaml, like stripe.yaml");
            return Optional.empty();
        }
        return file(
                folder,
                shown,
                name,
                (text, mistakes) -> CompanyFile.read(new Slug(slug), text, mistakes, catalog, questions));
    }
}
