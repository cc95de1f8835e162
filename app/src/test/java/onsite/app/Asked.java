package onsite.app;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.platform.roundkinds.ClarifyingQuestions;
import onsite.catalog.ProblemCatalog;
import onsite.catalog.snapshot.LoadedContent;
import onsite.exercise.InterviewerNotes.Question;
import onsite.exercise.Slug;
import onsite.localmodels.questions.KeywordMatcher;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// A question in somebody's own words, and what answers it.
///
/// A line of the files has the exercise, the right answers with `|` between them, and the words. An
/// answer is the number of a prepared question, `constraints`, or `says`
/// with words of the statement. `none` means that nothing answers it.
///
/// @param right numbers of `questions`
record Asked(String exercise, String words, Map<Integer, Question> questions, Set<Integer> right) {
    /// For fitting weights, and for improving word lists and intents. A language model that didn't
    /// know the prepared questions wrote and labeled the stranger's.
    static final List<String> SEEN =
            List.of("asked.tsv", "asked-by-a-stranger.tsv", "interview/mock/typed-questions.tsv");

    /// Only for measuring.
    static final List<String> HELD_OUT =
            List.of("asked-held-out.tsv", "interview/mock/typed-questions-held-out.tsv", "asked-in-voices.tsv");

    /// Those that are about an exercise in this content.
    static List<Asked> read(LoadedContent content, List<String> files) {
        return files.stream()
                .flatMap(Asked::lines)
                .map(line -> line.split("\t", -1))
                .flatMap(line -> of(line, content.catalog()).stream())
                .toList();
    }

    private static Stream<String> lines(String file) {
        try (InputStream in = Objects.requireNonNull(Asked.class.getResourceAsStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Optional<Asked> of(String[] line, ProblemCatalog catalog) {
        return catalog.problem(new Slug(line[0])).map(it -> of(line, ClarifyingQuestions.of(it)));
    }

    private static Asked of(String[] line, Map<Integer, Question> questions) {
        Set<Integer> right = Stream.of(line[1].split("\\|"))
                .filter(answer -> !answer.equals("none"))
                .flatMap(answer -> numbers(answer, questions))
                .collect(Collectors.toSet());
        if (right.isEmpty() != line[1].equals("none")) {
            throw new AssertionError(line[0] + " has no answer “" + line[1] + "”");
        }
        return new Asked(line[0], line[2], questions, right);
    }

    private static Stream<Integer> numbers(String answer, Map<Integer, Question> questions) {
        if (answer.startsWith("says ")) {
            String words = answer.substring("says ".length());
            return questions.entrySet().stream()
                    .filter(each ->
                            each.getValue().answer().replaceAll("[`*]", "").contains(words.replace("*", "")))
                    .map(Map.Entry::getKey)
                    .filter(StatementSentenceAnswers::isQuote);
        }
        return Stream.of(answer.equals("constraints") ? KeywordMatcher.CONSTRAINTS : Integer.parseInt(answer));
    }
}
