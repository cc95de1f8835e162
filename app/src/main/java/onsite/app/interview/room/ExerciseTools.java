package onsite.app.interview.room;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import onsite.debrief.Tool;
import onsite.interviewer.Narrator;
import onsite.interviewer.Reply;
import onsite.interviewer.WorkCheck;

/// The interviewer's usual tools: the judge, the prepared hints, and the next question. Each reads the round again.
record ExerciseTools(RoundRunner start) {
    List<Tool> all(ExerciseConversation now) {
        List<Tool> tools = new ArrayList<>();
        if (now.canCheck()) {
            tools.add(tool(
                    "run_draft",
                    "Runs their work as it is now on all tests. Only you see the result. Never pass on the input that"
                            + " it fails on: use show_failing_case for that.",
                    latest -> ExerciseBriefing.describe(latest.check())));
            tools.add(tool(
                    "show_failing_case",
                    "Asks them to walk through a case that their work fails on. That counts as help.",
                    ExerciseTools::showFailingCase));
        }
        if (now.brief().filter(brief -> !brief.hints().isEmpty()).isPresent()) {
            tools.add(tool(
                    "give_hint",
                    "Gives them the next prepared hint, which counts against them. Each tells more than the last.",
                    ExerciseTools::giveHint));
        }
        tools.add(tool(
                "next_question",
                "Leaves this question, and presents the round's next one. If there's none, it tells them that they"
                        + " can end the round.",
                ExerciseTools::moveOn));
        return tools;
    }

    private static String words(ExerciseConversation now, int hint) {
        return now.brief().orElseThrow().hints().getOrDefault(hint, "");
    }

    private Tool tool(String name, String usage, Function<ExerciseConversation, String> run) {
        return new Tool(
                name,
                usage,
                _ -> start.reloaded().flatMap(RoundRunner::inRound).map(run).orElse("This question is over."));
    }

    private static String showFailingCase(ExerciseConversation now) {
        WorkCheck check = now.check();
        if (!(check instanceof WorkCheck.Fails)) {
            return "There's no case to show. " + ExerciseBriefing.describe(check);
        }
        Reply question = Narrator.check(check, now.brief().orElseThrow().agenda());
        now.say(question);
        return saidForYou(question.words());
    }

    private static String giveHint(ExerciseConversation now) {
        Optional<Integer> hint = now.nextHint();
        if (hint.isEmpty() || now.work().isSolved()) {
            return "There's no hint left to give.";
        }
        now.giveHint(hint.get(), true);
        return saidForYou(words(now, hint.get()));
    }

    /// Leaving would cost the candidate work that they haven't handed in, so that's their decision.
    private static String moveOn(ExerciseConversation now) {
        if (now.mock().ownPage(now.item()).isPresent()
                || (now.canCheck() && now.work().isUnsubmitted())) {
            return "Not yet: their latest work only counts if they hand it in. Ask them to. They can also go on"
                    + " without that, by themselves.";
        }
        now.moveOn();
        return "Onsite has said that for you. Add nothing.";
    }

    private static String saidForYou(String words) {
        return "Onsite has just said this for you, so don't repeat it: " + words;
    }
}
