package onsite.app.submissions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.practice.Exercises;
import onsite.app.store.StoredSubmission;
import onsite.app.store.SubmissionId;
import onsite.app.text.Words;
import onsite.app.web.Body;
import onsite.app.web.Refusal;
import onsite.catalog.Catalog;
import onsite.catalog.text.Wording;
import onsite.exercise.ExerciseId;
import onsite.exercise.Growth;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.workshop.language.Toolchain;

/// Resolves a request's parameters to problems, exercises and submissions, or rejects the request.
public final class Lookup {
    private final Catalog catalog;
    private final Exercises exercises;
    private final Predicate<ExerciseId> judged;
    private final Function<SubmissionId, Optional<StoredSubmission>> submissions;
    private final Function<Language, Toolchain> toolchains;

    /// @param judged whether an exercise takes code submissions
    /// @param submissions finds those that the user may see
    /// @param toolchains whether a language can be judged here
    public Lookup(
            Catalog catalog,
            Exercises exercises,
            Predicate<ExerciseId> judged,
            Function<SubmissionId, Optional<StoredSubmission>> submissions,
            Function<Language, Toolchain> toolchains) {
        this.catalog = catalog;
        this.exercises = exercises;
        this.judged = judged;
        this.submissions = submissions;
        this.toolchains = toolchains;
    }

    public Problem problem(Context context) {
        return problem(context.pathParam("slug"));
    }

    public Problem problem(String slug) {
        return catalog.problem(exercises.named(ExerciseId.PROBLEM, slug).id()).orElseThrow();
    }

    public static Language language(String id) {
        return Languages.named(id, sentence -> new Refusal(422, "Unknown language", sentence));
    }

    public StoredSubmission submission(Context context) {
        String id = context.pathParam("id");
        return SubmissionId.of(id)
                .flatMap(submissions)
                .orElseThrow(() ->
                        new Refusal(404, "No such submission", "There is no submission " + Wording.quoted(id) + "."));
    }

    /// Parses the claimed time complexity in `"complexity"`; empty if it's absent.
    public static Optional<Growth> stated(ObjectNode body) {
        if (!body.hasNonNull("complexity")) {
            return Optional.empty();
        }
        String notation = Body.text(body, "complexity");
        return Optional.of(
                Languages.complexity(notation, sentence -> new Refusal(422, "Unknown complexity", sentence)));
    }

    /// Parses `{"problem":…,"language":…,"source":…}` or, for several files, `"files":{NAME:TEXT}`; with
    /// `"complexity":"n log n"` if the candidate states one.
    public Submission submission(ObjectNode body) {
        ExerciseId exercise = exercise(Body.text(body, "problem"));
        Language language = language(Body.text(body, "language"));
        Languages.require(
                toolchains.apply(language), language, sentence -> new Refusal(422, "Missing toolchain", sentence));
        SortedMap<String, String> files = body.has("files")
                ? files(body.get("files"))
                : new TreeMap<>(Map.of(language.fileName(), Body.text(body, "source")));
        try {
            return new Submission(exercise, language, files, stated(body));
        } catch (IllegalArgumentException e) {
            throw new Refusal(422, "Invalid submission", sentence(e));
        }
    }

    /// Resolves a problem's slug, or the id of an exercise of another type.
    public ExerciseId exercise(String name) {
        try {
            ExerciseId id = ExerciseId.of(name);
            if (judged.test(id)) {
                return id;
            }
        } catch (IllegalArgumentException e) {
            // The lookup below throws an error that suggests the closest slug.
        }
        return problem(name).id();
    }

    private static SortedMap<String, String> files(JsonNode json) {
        SortedMap<String, String> files = new TreeMap<>();
        for (var field : json.properties()) {
            if (!field.getValue().isTextual()) {
                throw new Refusal(
                        422, "Invalid submission", "The file " + Wording.quoted(field.getKey()) + " must be a string.");
            }
            files.put(field.getKey(), field.getValue().textValue());
        }
        if (!json.isObject() || files.isEmpty()) {
            throw new Refusal(
                    422,
                    "Invalid submission",
                    "'files' must be an object with file names as keys and source code as values.");
        }
        return files;
    }

    /// An exception's message, formatted as a sentence.
    static String sentence(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        return Words.capital(message) + (message.endsWith(".") ? "" : ".");
    }
}
