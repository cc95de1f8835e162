package onsite.app.platform.roundkinds;

import io.javalin.http.Context;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import onsite.app.platform.rounds.Conversation;
import onsite.app.platform.store.StoredSubmission;
import onsite.debrief.Timeline;
import onsite.exercise.Language;
import onsite.exercise.Submission;
import onsite.exercise.interview.Level;

/// The candidate's work during a mock round, on an exercise that has its own editor or page.
public interface Workspace {
    /// When each stage after the first began, in order.
    List<Instant> stageChanges();

    int stages();

    /// The current one, 1-based.
    default int stage() {
        return stageChanges().size() + 1;
    }

    /// The work as one text, for a model or a reader; may be empty.
    String text();

    Optional<Instant> editedAt();

    /// The language that the candidate works in, if it's known.
    default Optional<Language> language() {
        return Optional.empty();
    }

    /// Ends the work on an exercise's own page, which then reports its result. If the request has the field `review`,
    /// that page may first ask the candidate for a last step.
    default void finish(Context request) {}

    /// Work that stores the conversation among its own steps, because they refer to each other: a simulation quotes
    /// the candidate, and the interviewer comments on it.
    interface WithConversation extends Workspace {
        /// What a reader gets.
        ///
        /// @param level that it was held at, which may differ from the candidate's target
        record Finished(String task, Level level, Timeline timeline) {}

        Conversation conversation();

        /// The ids of the parts of its page that a message may change, separated by spaces.
        String parts();

        /// Whether a guided round has prepared questions left.
        boolean hasOpenQuestions();

        /// What its page shows, in plain text, for an app that holds the interview.
        String describe();

        /// Empty until it's over.
        ///
        /// @param item its index in the round
        Optional<Finished> finished(int item);

        /// Starts a copy as it was just before a moment, and returns its URL.
        ///
        /// @param round the id of the mock round that the copy belongs to
        String retry(Instant moment, String round);
    }

    /// Work in the shared editor, which the interviewer can have judged.
    interface InEditor extends Workspace {
        /// Those of the round that have a verdict, oldest first, without the results of single tests.
        List<StoredSubmission> submissions();

        /// The code for the current stage; empty while it's the stage's starter code.
        Optional<Submission> current();

        /// Any version of the code as one text, like [#text()].
        String text(Submission code);

        /// Puts code into the current stage's editor.
        void restore(Submission code);

        /// Responds with the editor's page.
        void show(Context context);
    }

    /// Work in a timed session. The interviewer doesn't check it, because checking is the candidate's task.
    record InSession(
            List<Instant> stageChanges, int stages, String text, Optional<Instant> editedAt, Consumer<Context> ending)
            implements Workspace {
        @Override
        public void finish(Context request) {
            ending.accept(request);
        }
    }
}
