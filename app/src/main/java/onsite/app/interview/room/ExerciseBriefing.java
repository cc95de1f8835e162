package onsite.app.interview.room;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import onsite.app.interview.debrief.ExerciseTimeline;
import onsite.app.platform.answers.QuestionAnswers;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.exercise.InterviewerNotes;
import onsite.exercise.interview.Company;
import onsite.exercise.interview.Level;
import onsite.exercise.interview.Question;
import onsite.exercise.text.HumanFormat;
import onsite.interviewer.Brief;
import onsite.interviewer.Briefing;
import onsite.interviewer.Interviewer;
import onsite.interviewer.WorkCheck;
import onsite.localmodels.questions.StatementSentenceAnswers;

/// Describes one exercise of a round to a language model. It never gets reference code, or a later stage.
record ExerciseBriefing(ExerciseConversation now) {
    /// Empty unless the exercise has a script, or is a question.
    Optional<Interviewer> interviewer(Conversation.Setting setting) {
        return briefing(setting)
                .map(briefing -> new Interviewer(
                        briefing,
                        new ExerciseTimeline(now.mock(), now.round(), now.item()).conversation(),
                        setting.left(),
                        now.brief().isPresent() ? now.work().text() : "",
                        status(),
                        List.of()));
    }

    private Optional<Briefing> briefing(Conversation.Setting setting) {
        Level level = now.mock().level(now.round());
        Optional<Company> company = setting.company();
        return now.brief()
                .map(it -> new Briefing(setting.brief(), level, company, it.statement(), facts(it), notes(it)))
                .or(() -> now.mock()
                        .question(now.item())
                        .map(it -> new Briefing(setting.brief(), level, company, it.asks(), List.of(), notes(it))));
    }

    /// A model reads the statement itself, so it needs no quotes from it.
    private static List<String> facts(Brief brief) {
        return brief.facts().entrySet().stream()
                .filter(fact -> !StatementSentenceAnswers.isQuote(fact.getKey()))
                .map(fact -> line(fact.getValue()))
                .toList();
    }

    private static String line(InterviewerNotes.Question prepared) {
        return HumanFormat.oneLine(prepared.question() + " " + prepared.answer());
    }

    private static String notes(Brief brief) {
        var notes = new StringJoiner("\n\n");
        if (!brief.approach().isEmpty()) {
            notes.add("The expected approach, though another sound one is fine: " + brief.approach());
        }
        if (!brief.complexity().isEmpty()) {
            notes.add("The expected complexity: " + brief.complexity());
        }
        return notes.add(followUps(brief.followUps().stream().map(ExerciseBriefing::line)))
                .toString();
    }

    private String notes(Question question) {
        return QuestionAnswers.task(now.mock().app().interview(), question) + "\n\n"
                + followUps(question.followUps().stream());
    }

    private static String followUps(Stream<String> questions) {
        String list = questions.map(each -> "\n- " + each).collect(Collectors.joining());
        return list.isEmpty() ? "" : "Follow-ups that you may use, if they fit:" + list;
    }

    private String status() {
        RoundExerciseState item = now.item();
        var status = new StringJoiner(" ");
        if (now.said().isIntroducing()) {
            status.add("They're introducing themselves, and haven't heard the question. After at most one exchange,"
                    + " call next_question.");
        }
        if (item.messages().anyMatch(seq -> item.reply(seq).transcribed())) {
            status.add("They're speaking, and you get a transcription.");
        }
        if (item.plan().traced()) {
            status.add("They can't run code in this round, so have them trace it by hand.");
        }
        if (now.canCheck()) {
            status.add(describe(now.work().check(Duration.ZERO)));
            status.add(
                    now.work().isSolved()
                            ? "A submission was accepted."
                            : "They still have to submit work that passes.");
        }
        return status.toString();
    }

    static String describe(WorkCheck check) {
        return switch (check) {
            case WorkCheck.Untouched _ -> "They haven't written anything yet.";
            case WorkCheck.Running _, WorkCheck.Unknown _ -> "Their work as it is now hasn't been checked.";
            case WorkCheck.Fails fails ->
                "Their work as it is now fails. " + fails.finding().strip();
            case WorkCheck.Passes _ -> "Their work as it is now passes every test.";
        };
    }
}
