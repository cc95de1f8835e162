package onsite.app.exercises.assisted;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.BadInputException;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.round.AssistedRound;
import onsite.exercise.Slug;

/// The working directory of a candidate who uses their own editor. A hidden marker file has up to three lines: the
/// exercise, the round id once it has started, and `over` after the debrief.
record AssistedWorkingDirectory(Path path) {
    static final String MARK = ".onsite-round";
    static final String TASK = "TASK.md";
    private static final String OVER = "over";

    /// All tasks up to a stage, the newest first.
    static String tasks(AssistedExercise exercise, int stage) {
        return IntStream.range(0, stage)
                .mapToObj(back -> AssistedRoundFormatter.task(exercise, stage - back))
                .collect(Collectors.joining("\n"));
    }

    private List<String> mark() {
        return Files.isRegularFile(path.resolve(MARK)) ? read(MARK).lines().toList() : List.of();
    }

    Optional<Slug> slug() {
        return mark().stream().limit(1).filter(Slug::isSlug).map(Slug::new).findFirst();
    }

    Optional<SubmissionId> round() {
        return mark().stream().skip(1).findFirst().flatMap(SubmissionId::of);
    }

    boolean isInRound() {
        return round().isPresent() && !mark().contains(OVER);
    }

    void note(SubmissionId id, AssistedRound round) {
        String over = round.phase() == AssistedRound.Phase.OVER ? OVER + "\n" : "";
        write(MARK, round.exercise().slug() + "\n" + id + "\n" + over);
    }

    /// The files that the candidate may edit.
    SortedMap<String, String> files(AssistedExercise exercise) {
        var files = new TreeMap<String, String>();
        try (Stream<Path> all = Files.list(path)) {
            all.filter(Files::isRegularFile)
                    .map(file -> String.valueOf(file.getFileName()))
                    .filter(name -> !name.startsWith("."))
                    .forEach(name -> files.put(name, ""));
        } catch (IOException e) {
            throw new BadInputException(path + " can't be read: " + e.getMessage() + ".", e);
        }
        SortedMap<String, String> own = exercise.own(files);
        own.replaceAll((name, _) -> read(name).replace("\r\n", "\n"));
        return own;
    }

    /// Writes an action's file changes to the folder.
    void follow(SubmissionId id, AssistedRound before, AssistedRound after) {
        after.files().forEach((name, text) -> {
            if (!text.equals(before.files().get(name))) {
                write(name, text);
            }
        });
        for (String name : before.files().keySet()) {
            if (!after.files().containsKey(name)) {
                delete(name);
            }
        }
        if (after.stage() != before.stage()) {
            Map<String, String> given = after.exercise().given(after.stage());
            String tests = after.exercise().stage(after.stage()).tests();
            write(tests, given.getOrDefault(tests, ""));
            write(TASK, tasks(after.exercise(), after.stage()));
        }
        note(id, after);
    }

    /// The provided files that the candidate has modified. Onsite ignores those changes.
    List<String> tampered(AssistedRound round) {
        return round.exercise().given(round.stage()).entrySet().stream()
                .filter(file -> Files.isRegularFile(path.resolve(file.getKey())))
                .filter(file -> !read(file.getKey())
                        .replaceAll("\\s", "")
                        .equals(file.getValue().replaceAll("\\s", "")))
                .map(Map.Entry::getKey)
                .toList();
    }

    private String read(String name) {
        try {
            return Files.readString(path.resolve(name));
        } catch (CharacterCodingException e) {
            throw new BadInputException(path.resolve(name) + " isn't text in UTF-8.", e);
        } catch (IOException e) {
            throw new BadInputException(path.resolve(name) + " can't be read: " + e.getMessage() + ".", e);
        }
    }

    private void write(String name, String text) {
        try {
            Files.writeString(path.resolve(name), text);
        } catch (IOException e) {
            throw new BadInputException(path.resolve(name) + " can't be written: " + e.getMessage() + ".", e);
        }
    }

    private void delete(String name) {
        try {
            Files.deleteIfExists(path.resolve(name));
        } catch (IOException e) {
            throw new BadInputException(path.resolve(name) + " can't be deleted: " + e.getMessage() + ".", e);
        }
    }
}
