package onsite.app.exercises.systemdesign;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.PastedDesign;
import onsite.app.platform.store.Journal;
import onsite.app.platform.store.JournalEntries;
import onsite.app.platform.store.JournalEntry;
import onsite.coach.session.TimedEvent;
import onsite.exercise.Difficulty;
import onsite.exercise.ExerciseId;
import onsite.exercise.ExerciseInfo;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.systemdesign.DesignBrief;
import onsite.systemdesign.DesignInterview;
import onsite.systemdesign.UnsimulatedInterview;
import onsite.systemdesign.session.DesignEvent;

/// One person's pasted design questions, as exercises and as interviews.
record PastedDesigns(Journal journal) {
    static final String CHAPTER = "Pasted questions";

    JournalEntries<PastedDesign> entries() {
        return journal.entries(PastedDesign.KIND);
    }

    /// An edited export may have an id that could be taken for a built-in design's.
    static boolean isId(String id) {
        return Slug.isSlug(id) && ExerciseRegistry.isPasted(exercise(id));
    }

    static ExerciseId exercise(String id) {
        return new ExerciseId(SystemDesignType.KIND, new Slug(id));
    }

    /// Finds deleted ones, too.
    Optional<JournalEntry<PastedDesign>> find(String id) {
        return isId(id) ? entries().find(id) : Optional.empty();
    }

    /// The same list until one of them changes.
    List<ExerciseInfo> listed() {
        return entries()
                .cached(
                        "listed",
                        () -> entries().current().stream()
                                .filter(entry -> isId(entry.id()))
                                .map(entry -> describe(entry.id(), entry.body().brief()))
                                .toList());
    }

    /// Leaves out the facts, so that a search doesn't give them away.
    static ExerciseInfo describe(String id, DesignBrief brief) {
        return new ExerciseInfo(
                exercise(id),
                brief.title(),
                List.of(),
                Difficulty.MEDIUM,
                CHAPTER,
                List.of(),
                List.of(RoundType.DESIGN),
                Duration.ofMinutes(UnsimulatedInterview.MINUTES),
                Optional.empty(),
                brief.question());
    }

    /// The interview with the facts that a session began with; empty if they're missing or damaged.
    static Optional<DesignInterview> frozen(Slug slug, List<TimedEvent<DesignEvent>> events) {
        return events.stream()
                .flatMap(each -> each.event() instanceof DesignEvent.Freeze(DesignBrief brief)
                        ? Stream.of(UnsimulatedInterview.of(slug, brief))
                        : Stream.empty())
                .findFirst();
    }
}
