package onsite.app.study.lessons;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import onsite.app.platform.drawing.DiagramSequence;
import onsite.app.platform.editor.Editorial;
import onsite.app.platform.html.Html;
import onsite.systemdesign.WalkthroughQuiz.Wrong;

/// One part of a lesson's page.
public sealed interface LessonBlock
        permits LessonBlock.Prose,
                LessonBlock.Drawn,
                LessonBlock.Code,
                LessonBlock.Calculation,
                LessonBlock.Claim,
                LessonBlock.Quiz,
                WatchedRun {
    record Prose(Html html) implements LessonBlock {}

    record Drawn(DiagramSequence drawing) implements LessonBlock {}

    /// The same code in one or more languages.
    record Code(Editorial.Block.Solutions tabs) implements LessonBlock {}

    record Calculation(List<Step> steps) implements LessonBlock {}

    record Step(String name, String formula, String result) {}

    /// A claim that the reader can run.
    sealed interface Claim extends LessonBlock permits SimulationClaim, JudgeClaim {
        /// In the lesson's file, 1-based.
        int line();

        /// What the reader predicts. The text below stays folded until then.
        Optional<String> ask();
    }

    /// The questions that finish a lesson.
    record Quiz(List<Question> questions) implements LessonBlock {}

    record Question(String ask, String right, List<Wrong> wrong) {
        /// Shuffled, but the same every time.
        public List<String> choices() {
            var choices = new ArrayList<>(
                    Stream.concat(Stream.of(right), wrong.stream().map(Wrong::say))
                            .toList());
            Collections.shuffle(choices, new Random(ask.hashCode()));
            return choices;
        }

        /// Why an answer is wrong; empty if it isn't one of the wrong ones.
        public Optional<String> reply(String answer) {
            return wrong.stream()
                    .filter(each -> each.say().equals(answer))
                    .map(Wrong::reply)
                    .findFirst();
        }
    }
}
