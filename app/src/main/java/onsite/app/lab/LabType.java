package onsite.app.lab;

import java.util.function.Supplier;
import java.util.SequencedMap;
import onsite.app.editor.CodeTask;
import onsite.app.lifecycle.ExerciseType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.app.desk.House;
import onsite.app.desk.InTerminal;
import onsite.app.practice.ExerciseCheck.Found;
import onsite.app.practice.Exercises;
import onsite.app.practice.Listing;
import onsite.app.submissions.SharedWorkshop;
import onsite.app.web.Routes;
import onsite.catalog.snapshot.Content;
import onsite.exercise.Exercise;
import onsite.exercise.Grader;
import onsite.exercise.Progress;
import onsite.exercise.Slug;
import onsite.exercise.interview.RoundType;
import onsite.labs.Lab;
import onsite.labs.LabCheck;
import onsite.labs.LabGrader;
import onsite.labs.Labs;
import onsite.labs.Stage;
import onsite.workshop.Workplace;

/// Labs: a class that runs as several servers in a simulator.
public final class LabType implements ExerciseType<Lab> {
    @Override
    public Names names() {
        return new Names(Exercises.LAB, Labs.FOLDER, "Labs", "Lab");
    }

    @Override
    public Listing listing() {
        return Listing.of("Distributed systems", 40, Exercises.list(Exercises.LAB), "Build servers that survive crashes and lost messages.")
.inChapters(Exercise::group, LabOrder.CHAPTERS.stream().map(LabOrder.Chapter::name).toList()).sorted(Comparator.comparingInt(exercise -> LabOrder.place(exercise.id().slug())));
    }

    @Override
    public Loaded<Lab> read(Path content) {
        Labs read = Labs.read(content);
        return new Loaded<>(LabOrder.of(read), read.diagnostics());
    }

    @Override
    public Slug slug(Lab lab) {
        return lab.slug();
    }

    @Override
    public Exercise describe(Lab lab, Content content) {
        Stage first = lab.stages().getFirst();
        LabOrder.Chapter chapter = LabOrder.chapter(lab.slug());
        return new Exercise(
                Task.exercise(lab),
                lab.name(),
                lab.aliases(),
                lab.difficulty(),
                chapter.name(),
                Stream.concat(Stream.of(chapter.theme()), lab.topics().stream())
                        .distinct()
                        .toList(),
                List.of(RoundType.DOMAIN),
                Duration.ofMinutes(lab.minutes()),
                Optional.empty(),
                first.title() + "\n\n" + ("\n" + first.statement()).split("\n(## |```)", 2)[0].strip()).in(lab.languages());
    }

    @Override
    public Verifier<Lab> verifier(Path content, SharedWorkshop shared) {
        return (lab, depth) -> {
            try (Workplace place = shared.workshop().enter(Progress.NONE)) {
                var check = new LabCheck(place, lab);
                return new Found(check.mistakes(depth), List.of(check.contents()));
            }
        };
    }

    @Override
    public Optional<CodeTask<Lab>> code() {
        return Optional.of(new LabTask());
    }

    @Override
    public Optional<Grader> grader(Lab lab, int stage, SharedWorkshop shared) {
        return Optional.of(new LabGrader(lab, lab.stages().get(stage - 1), shared::workshop));
    }

    @Override
    public Optional<InTerminal> inTerminal(Slug slug, Path content) {
        return Files.isDirectory(folder(content, slug))
                ? Optional.ofNullable(Labs.read(content).labs().get(slug)).map(lab -> new LabText(lab, content))
                : Optional.empty();
    }

    @Override
    public Routes pages(House house, Supplier<SequencedMap<Slug, Lab>> labs) {
        return new ReplayRoutes(house);
    }

    static Path folder(Path content, Slug lab) {
        return content.resolve(Labs.FOLDER).resolve(lab.text());
    }
}
