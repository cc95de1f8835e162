package onsite.app.assisted;

import java.util.function.Supplier;
import java.util.SequencedMap;
import onsite.app.lifecycle.ExerciseType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import onsite.app.desk.House;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Listing;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.Diagnostics;
import onsite.catalog.snapshot.Content;
import onsite.codebase.assisted.Assisted;
import onsite.codebase.assisted.AssistedCheck;
import onsite.codebase.assisted.AssistedFiles;
import onsite.exercise.Exercise;
import onsite.exercise.Grader;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;

/// Assisted rounds: an hour of coding with an AI assistant that is sometimes wrong.
public final class AssistedType implements ExerciseType<Assisted> {
    private static final String NAME = "Assisted rounds";
    private static final List<String> SEARCHED = List.of("assisted round", "AI assistant", "AI-assisted coding");

    @Override
    public Names names() {
        return new Names(Assisted.KIND, AssistedFiles.FOLDER, NAME, "Assisted round");
    }

    @Override
    public Listing listing() {
        return Listing.REVIEWS.inChapters(each -> NAME + " in " + each.languages().getFirst().label(), List.of());
    }

    @Override
    public Loaded<Assisted> read(Path content) {
        AssistedFiles read = AssistedFiles.read(content);
        return new Loaded<>(read.all(), read.diagnostics());
    }

    @Override
    public Slug slug(Assisted assisted) {
        return assisted.slug();
    }

    @Override
    public Exercise describe(Assisted assisted, Content content) {
        Assisted.About about = assisted.about();
        return new Exercise(
                assisted.id(),
                about.name(),
                SEARCHED.stream()
                        .map(it -> it + " in " + about.language().label())
                        .toList(),
                about.difficulty(),
                "Assisted round in " + about.language().label(),
                List.of(RoundType.ASSISTED.id(), about.language().id()),
                List.of(RoundType.ASSISTED),
                Duration.ofMinutes(about.minutes()),
                Optional.empty(),
                assisted.readme() + "\n" + String.join(", ", about.topics())).in(List.of(about.language()));
    }

    @Override
    public Verifier<Assisted> verifier(Path content, SharedWorkshop shared) {
        return (assisted, depth) -> {
            var proof = AssistedCheck.of(assisted, shared.workshop(), depth);
            return new Found(proof.mistakes(), proof.proved());
        };
    }

    @Override
    public Optional<Grader> grader(Assisted assisted, int stage, SharedWorkshop shared) {
        return Optional.of(new AssistedGrader(assisted, shared::workshop));
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return AssistedFiles.read(content, slug, new Diagnostics()).map(AssistedText::new);
    }

    @Override
    public Routes pages(House house, Supplier<SequencedMap<Slug, Assisted>> exercises) {
        return new AssistedPages(house);
    }
}
