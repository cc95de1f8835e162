package onsite.app.platform.rounds;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.modelclient.TokenUsage;
import onsite.coach.mock.RoundResult;
import onsite.coach.mock.WordsVote;
import onsite.coach.session.ScoreRow;
import onsite.coach.session.SessionScore;
import onsite.exercise.interview.Grade;

/// The view model of `debrief.jte`, shown after any interview: coding, behavioral, system design or negotiation.
///
/// @param subject such as `Merge Intervals, Google coding round`
/// @param headline one or two short sentences: what worked, and what didn't
/// @param weakest empty if nothing went wrong
/// @param result the total, such as `16 of 20: Yes`
/// @param why an explanation of the result beyond the rows; may be empty
/// @param guess the candidate's own guess, as a sentence; empty if they didn't guess
/// @param links to related pages
/// @param words the reading of the candidate's words; empty if there's nothing to read
public record DebriefView(
        String subject,
        List<String> headline,
        Optional<Weakest> weakest,
        String result,
        String why,
        String guess,
        List<ScoreRow> rows,
        List<Link> links,
        Optional<ReadingView> words) {

    /// Takes the place of a result.
    public static final String RETRY = "Practice";

    /// @param time when it happened, such as `24:10` or `Tuesday`; empty if unknown
    /// @param measured what happened, with its numbers; empty if the headline says it all
    /// @param advice what to do differently; may be empty
    public record Weakest(String time, String measured, String advice) {}

    /// @param note such as `2 versions`; may be empty
    public record Link(String name, String address, String note) {}

    public DebriefView {
        headline = List.copyOf(headline);
        rows = List.copyOf(rows);
        links = List.copyOf(links);
    }

    public DebriefView(
            String subject,
            List<String> headline,
            Optional<Weakest> weakest,
            String result,
            String why,
            String guess,
            List<ScoreRow> rows,
            List<Link> links) {
        this(subject, headline, weakest, result, why, guess, rows, links, Optional.empty());
    }

    /// The debrief of a timed session.
    public static DebriefView of(String subject, SessionScore score, Optional<Grade> guess, List<Link> links) {
        Optional<Weakest> weakest =
                score.weakest().map(moment -> new Weakest(moment.time(), moment.measured(), moment.advice()));
        return new DebriefView(
                subject, score.headline(), weakest, score.result(), score.why(), guess(guess), score.rows(), links);
    }

    /// For a round that only tried a moment again.
    public DebriefView asRetry() {
        return new DebriefView(
                subject, List.of("Your first result stays as it was."), weakest, RETRY, "", "", rows, links);
    }

    /// The result without its points, such as `Yes, for a mid-level role`; empty if the headline has it already.
    public String verdict() {
        String verdict = result.replaceFirst("^\\d+ of \\d+: ", "");
        boolean isGrade = Stream.of(Grade.values())
                .anyMatch(grade -> verdict.equals(grade.label()) || verdict.startsWith(grade.label() + ","));
        return isGrade || result.equals(RETRY) ? verdict : "";
    }

    DebriefView withResult(String other) {
        return new DebriefView(subject, headline, weakest, other, "", guess, rows, links, words);
    }

    /// Adds what the round's requests to the language model used, if it made any.
    public DebriefView withUsage(TokenUsage usage) {
        if (usage.requests() == 0) {
            return this;
        }
        var link = new Link("Language model", "/setup#language-model", usage.words());
        return new DebriefView(
                subject,
                headline,
                weakest,
                result,
                why,
                guess,
                rows,
                Stream.concat(links.stream(), Stream.of(link)).toList(),
                words);
    }

    /// @param note may be empty
    public DebriefView withNote(String note) {
        return withWhy((why + " " + note).strip());
    }

    DebriefView withWhy(String other) {
        return new DebriefView(subject, headline, weakest, result, other, guess, rows, links, words);
    }

    /// Lets the words decide the headline wherever they decide the round.
    ///
    /// @param readable whether to offer a reader even if the round doesn't count
    public DebriefView withWords(RoundResult round, ReadingView reading, boolean readable) {
        if (round.wordsVote().state() == WordsVote.State.NONE) {
            boolean uncounted = !round.counts() && !round.why().isEmpty();
            return readable && (uncounted || reading.reading().isPresent())
                    ? new DebriefView(
                            subject,
                            headline,
                            weakest,
                            result,
                            why,
                            guess,
                            rows,
                            links,
                            Optional.of(reading.as(ReadingView.Role.FEEDBACK)))
                    : this;
        }
        if (round.awaitsReader()) {
            return new DebriefView(
                    subject,
                    reading.headline(),
                    weakest,
                    round.words(),
                    round.explanation(),
                    guess,
                    rows,
                    links,
                    Optional.of(reading.as(ReadingView.Role.AWAITED)));
        }
        Optional<Grade> deciding = round.failedMeasurements()
                ? Optional.empty()
                : round.wordsVote().vote();
        boolean sank = deciding.filter(vote -> !vote.isForHiring()).isPresent();
        return new DebriefView(
                subject,
                deciding.map(vote -> headline(round, reading, vote)).orElse(headline),
                sank ? Optional.empty() : weakest,
                round.words(),
                round.explanation().isEmpty() ? why : round.explanation(),
                guess,
                rows,
                links,
                Optional.of(reading));
    }

    /// What the measurements showed, and then who judged the words and how.
    private List<String> headline(RoundResult round, ReadingView reading, Grade words) {
        List<String> verdict = reading.vote().equals(Optional.of(words))
                ? reading.headline()
                : List.of("Your interviewer voted " + words.label().toLowerCase(Locale.ROOT) + ".");
        return Stream.concat(headline.stream().limit(round.measured().isPresent() ? 1 : 0), verdict.stream())
                .toList();
    }

    public static String guess(Optional<Grade> guess) {
        return guess.map(grade -> "You guessed " + grade.label().toLowerCase(Locale.ROOT) + ".")
                .orElse("");
    }
}
