package onsite.app.platform.registry;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.store.JournalEntryKind;
import onsite.app.platform.store.JournalEntryKind.Trait;
import onsite.app.platform.store.erasure.Erasable;
import onsite.catalog.PastedPackage;
import onsite.exercise.Judgement;
import onsite.exercise.KebabCaseEnum;
import onsite.exercise.TestAuthor;
import onsite.exercise.text.HumanFormat;

/// A coding question that the candidate brought from elsewhere. An import can put anything here, so nothing in it
/// counts as checked.
///
/// @param ready the exercise. It stays usable while a new version is in the works
/// @param work empty unless a version is being made
public record PastedProblem(Optional<PastedPackage> ready, Optional<Work> work, List<Dispute> disputes)
        implements Erasable.Named {
    /// Keyed by the slug of its exercise.
    public static final JournalEntryKind<PastedProblem> KIND =
            JournalEntryKind.of("pasted-problem", PastedProblem.class, Trait.WRITTEN, Trait.COUNTED_BY_ID);

    public static final int COUNT_MAX = 200;

    public PastedProblem {
        disputes = List.copyOf(disputes);
        if (ready.isEmpty() && work.isEmpty()) {
            throw new IllegalArgumentException("a pasted problem needs 'ready' or 'work'");
        }
    }

    /// What has to happen next.
    public enum Step implements KebabCaseEnum {
        /// A model writes or repairs the statement, the tests and the references.
        WRITE,
        /// Onsite runs what has been written.
        CHECK,
        /// The candidate confirms the statement and its assumptions.
        CONFIRM,
        /// A model writes a brute force and wrong programs, from the statement alone.
        SOLVE,
        /// The candidate says which of two answers is right.
        DECIDE,
        /// The model has declined, or has run out of repairs. The feedback says why.
        STOPPED
    }

    /// An unfinished version.
    ///
    /// @param feedback for the next request, such as a diagnostic; may be empty
    /// @param repairs how often feedback has gone back to a model since the candidate last acted
    /// @param wishes the candidate's corrections, which every later request repeats
    /// @param confirmed a hash of the statement and the assumptions that the candidate confirmed; else empty
    /// @param strengthened whether the author has heard about wrong programs that pass
    /// @param conflict present in [Step#DECIDE]
    public record Work(
            Step step,
            PastedPackage draft,
            String feedback,
            int repairs,
            List<String> wishes,
            String confirmed,
            boolean strengthened,
            Optional<Conflict> conflict) {
        public Work {
            wishes = List.copyOf(wishes);
            if (!draft.testsBy().runsGeneratedCode()) {
                throw new IllegalArgumentException("only a model's exercise has a 'draft'");
            }
            if (conflict.isPresent() != (step == Step.DECIDE)) {
                throw new IllegalArgumentException("only the step 'decide' has a 'conflict', and it needs one");
            }
        }

        public static Work on(PastedPackage draft) {
            return new Work(Step.WRITE, draft, "", 0, List.of(), "", false, Optional.empty());
        }

        public Work at(Step next) {
            return new Work(next, draft, "", repairs, wishes, confirmed, strengthened, Optional.empty());
        }

        /// Sends it back to a model, or stops.
        public Work repair(Step next, String why) {
            return new Work(next, draft, why, repairs + 1, wishes, confirmed, strengthened, Optional.empty());
        }

        public Work ask(Conflict about) {
            return new Work(Step.DECIDE, draft, "", repairs, wishes, confirmed, strengthened, Optional.of(about));
        }

        public Work with(PastedPackage changed) {
            return new Work(step, changed, feedback, repairs, wishes, confirmed, strengthened, conflict);
        }

        public Work withWish(String wish) {
            var all = Stream.concat(wishes.stream(), Stream.of(wish)).toList();
            return new Work(step, draft, feedback, repairs, all, confirmed, strengthened, conflict);
        }

        public Work withFreshTries() {
            return new Work(step, draft, feedback, 0, wishes, confirmed, strengthened, conflict);
        }

        public Work asConfirmed(String hash) {
            return new Work(step, draft, feedback, repairs, wishes, hash, strengthened, conflict);
        }

        public Work asStrengthened() {
            return new Work(step, draft, feedback, repairs, wishes, confirmed, true, conflict);
        }
    }

    /// Two solutions' answers to one input, as people read them.
    public record Conflict(String input, String reference, String bruteForce) {}

    /// A test that the candidate thinks is wrong.
    ///
    /// @param input and `expected`, as in a judgement's failure
    public record Dispute(String input, String expected) {
        /// The test that it failed on, and the smallest failing input, which is what people look at.
        public static List<Dispute> of(Judgement judgement) {
            List<Dispute> tests = new ArrayList<>();
            judgement.failure().ifPresent(failure -> {
                failure.input()
                        .ifPresent(input ->
                                tests.add(new Dispute(input, failure.expected().orElse(""))));
                failure.smallest().ifPresent(smallest -> tests.add(new Dispute(smallest.input(), smallest.expected())));
            });
            return tests;
        }
    }

    public static PastedProblem of(String question) {
        var draft = new PastedPackage(question, Map.of(), TestAuthor.MODEL);
        return new PastedProblem(Optional.empty(), Optional.of(Work.on(draft)), List.of());
    }

    public PastedProblem with(Work next) {
        return new PastedProblem(ready, Optional.of(next), disputes);
    }

    public PastedProblem finished(PastedPackage exercise) {
        return new PastedProblem(Optional.of(exercise), Optional.empty(), disputes);
    }

    public PastedProblem withDisputes(List<Dispute> more) {
        return new PastedProblem(
                ready,
                work,
                Stream.concat(disputes.stream(), more.stream()).distinct().toList());
    }

    public boolean disputes(Judgement judgement) {
        return Dispute.of(judgement).stream().anyMatch(disputes::contains);
    }

    /// The newest wording.
    public String question() {
        return work.map(Work::draft).or(() -> ready).orElseThrow().question();
    }

    /// The question's start, for lists.
    @Override
    public String name() {
        return HumanFormat.truncate(question().strip().replaceAll("[\\p{Cc}\\s]+", " "), 70);
    }
}
