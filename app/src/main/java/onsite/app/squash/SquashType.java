package onsite.app.squash;

import onsite.app.editor.CodeTask;
import onsite.app.lifecycle.ExerciseType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Listing;
import onsite.app.submissions.SharedWorkshop;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.Content;
import onsite.codebase.squash.Squash;
import onsite.codebase.squash.SquashCheck;
import onsite.codebase.squash.SquashGrader;
import onsite.codebase.squash.Squashes;
import onsite.exercise.Exercise;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Bug squashes: somebody else's program, and a user's bug report.
public final class SquashType implements ExerciseType<Squash> {
    private static final String NAME = "Bug squashes";
    private static final List<String> SEARCHED = List.of("bug squash", "debugging");

    @Override
    public Names names() {
        return new Names(Squash.KIND, Squashes.FOLDER, NAME, "Bug squash");
    }

    @Override
    public Listing listing() {
        return Listing.INCIDENTS.inChapters(each -> NAME + " in " + each.languages().getFirst().label(), List.of());
    }

    @Override
    public Loaded<Squash> read(Path content) {
        Squashes read = Squashes.read(content);
        return new Loaded<>(read.all(), read.diagnostics());
    }

    @Override
    public Slug slug(Squash squash) {
        return squash.slug();
    }

    @Override
    public Exercise describe(Squash squash, Content content) {
        Squash.About about = squash.about();
        return new Exercise(
                squash.id(),
                about.name(),
                SEARCHED,
                about.difficulty(),
                "Bug squash in " + about.language().label(),
                List.of(RoundType.DEBUGGING.id(), about.language().id()),
                List.of(RoundType.DEBUGGING),
                Duration.ofMinutes(about.minutes()),
                Optional.empty(),
                squash.report()).in(List.of(about.language()));
    }

    @Override
    public Verifier<Squash> verifier(Path content, SharedWorkshop shared) {
        return (squash, _) -> {
            var check = new SquashCheck(squash, shared::workshop);
            return new Found(check.mistakes(), List.of(check.contents()));
        };
    }

    @Override
    public Optional<CodeTask<Squash>> code() {
        return Optional.of(new SquashTask());
    }

    @Override
    public Optional<Grader> grader(Squash squash, int stage, SharedWorkshop shared) {
        return Optional.of(new SquashGrader(squash, shared::workshop));
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Squashes.read(content, slug, new Diagnostics()).map(SquashText::new);
    }
}
