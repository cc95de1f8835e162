package onsite.app.interview.loops;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import onsite.app.interview.mock.MockUserContext;
import onsite.app.platform.rounds.RoundExerciseState;
import onsite.app.platform.rounds.RoundState;
import onsite.career.story.Story;
import onsite.coach.mock.HiringDecision;
import onsite.coach.mock.LoopDecision;
import onsite.rubrics.Retelling;

/// Finds the stories that a loop's interviewers heard more than once, as they would when they compare notes.
record RepeatedStories(MockUserContext mock, List<RoundState> rounds) {

    /// @param placeholder stands for the first telling
    /// @param rounds the round number of each telling
    private record ToldStory(String text, String placeholder, List<Integer> rounds) {}

    /// The new reasons have placeholders for [#withQuotes], so that a stored decision holds no words of a transcript,
    /// which the candidate may delete.
    HiringDecision applyTo(HiringDecision decision) {
        List<ToldStory> stories = new ArrayList<>();
        for (RoundState round : rounds) {
            for (RoundExerciseState item : round.items()) {
                story(round, item).ifPresent(text -> addTelling(stories, text, round, item));
            }
        }
        HiringDecision result = decision;
        for (ToldStory story : stories) {
            result = LoopDecision.withStory(result, story.placeholder(), story.rounds());
        }
        return result;
    }

    private static void addTelling(List<ToldStory> stories, String text, RoundState round, RoundExerciseState item) {
        int number = round.plan().number();
        for (ToldStory earlier : stories) {
            if (Retelling.repeats(text, List.of(earlier.text()))) {
                earlier.rounds().add(number);
                return;
            }
        }
        stories.add(new ToldStory(text, placeholder(round, item), new ArrayList<>(List.of(number))));
    }

    /// Replaces each placeholder with the opening of its story.
    HiringDecision withQuotes(HiringDecision decision) {
        List<String> reasons = new ArrayList<>(decision.reasons());
        for (RoundState round : rounds) {
            for (RoundExerciseState item : round.items()) {
                String opening = story(round, item).map(Retelling::opening).orElse("…");
                reasons.replaceAll(reason -> reason.replace(placeholder(round, item), opening));
            }
        }
        return new HiringDecision(decision.outcome(), reasons);
    }

    private static String placeholder(RoundState round, RoundExerciseState item) {
        return "{story " + round.id() + "/" + item.index() + "}";
    }

    /// The longest message about a question that asks for a story, typed or spoken.
    private Optional<String> story(RoundState round, RoundExerciseState item) {
        var question = mock.question(item).filter(Story::isAskedFor);
        if (question.isEmpty() || round.plan().shared()) {
            return Optional.empty();
        }
        List<String> messages = new ArrayList<>();
        messages.add(item.notes());
        item.answers().forEach(answer -> messages.add(answer.text()));

        return messages.stream().max(Comparator.comparingInt(String::length));
    }
}
