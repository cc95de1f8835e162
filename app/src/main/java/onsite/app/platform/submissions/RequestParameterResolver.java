package onsite.app.platform.submissions;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.javalin.http.Context;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import onsite.app.platform.registry.ExerciseRegistry;
import onsite.app.platform.registry.ProblemLookup;
import onsite.app.platform.store.StoredSubmission;
import onsite.app.platform.store.SubmissionId;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.RequestBody;
import onsite.catalog.text.ErrorText;
import onsite.exercise.ComplexityClass;
import onsite.exercise.ExerciseId;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Submission;
import onsite.exercise.text.HumanFormat;
import onsite.runner.language.Toolchain;

/// Resolves a request's parameters to problems, exercises and submissions, or rejects the request.
///
/// @param judged whether an exercise takes code submissions
/// @param submissions finds those that the user may see
/// @param toolchains whether a language can be judged here
public record RequestParameterResolver(
        ProblemLookup problems,
        ExerciseRegistry exercises,
        Predicate<ExerciseId> judged,
        Function<SubmissionId, Optional<StoredSubmission>> submissions,
        EarlierWorkLock lock,
        Function<Language, Toolchain> toolchains) {

    public Problem problem(Context context) {
        return problem(context.pathParam("slug"));
    }

    public Problem problem(String slug) {
        return problems.find(exercises.named(ExerciseId.PROBLEM, slug).id()).orElseThrow();
    }

    public static Language language(String id) {
        return LanguageLookup.named(id, sentence -> Refusals.invalid("Unknown language", sentence));
    }

    public static Language language(ExerciseId exercise, String id) {
        return LanguageLookup.named(exercise, id, sentence -> Refusals.invalid("Unknown language", sentence));
    }

    /// Rejects a submission that a mock round hides.
    public StoredSubmission submission(Context context) {
        return lock.require(submissionEvenIfHidden(context));
    }

    /// Only for requests that neither show nor copy its code.
    public StoredSubmission submissionEvenIfHidden(Context context) {
        String id = context.pathParam("id");
        return SubmissionId.of(id)
                .flatMap(submissions)
                .orElseThrow(() -> Refusals.notFound(
                        "No such submission", "There is no submission " + ErrorText.quoted(id) + "."));
    }

    /// Parses the claimed time complexity in `"complexity"`; empty if it's absent.
    public static Optional<ComplexityClass> stated(ObjectNode body) {
        if (!body.hasNonNull("complexity")) {
            return Optional.empty();
        }
        String notation = RequestBody.text(body, "complexity");
        return Optional.of(
                LanguageLookup.complexity(notation, sentence -> Refusals.invalid("Unknown complexity", sentence)));
    }

    /// Parses `{"problem":…,"language":…,"source":…}` or, for several files, `"files":{NAME:TEXT}`; with
    /// `"complexity":"n log n"` if the candidate states one.
    public Submission submission(ObjectNode body) {
        ExerciseId exercise = exercise(RequestBody.text(body, "problem"));
        Language language = language(exercise, RequestBody.text(body, "language"));
        LanguageLookup.requireOffered(exercise, language, sentence -> Refusals.invalid("Unknown language", sentence));
        LanguageLookup.require(
                toolchains.apply(language), language, sentence -> Refusals.invalid("Missing toolchain", sentence));
        SortedMap<String, String> files = body.has("files")
                ? files(body.get("files"))
                : new TreeMap<>(Map.of(language.fileName(), RequestBody.text(body, "source")));
        try {
            return new Submission(exercise, language, files, stated(body));
        } catch (IllegalArgumentException e) {
            throw Refusals.invalid("Invalid submission", sentence(e));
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
                throw Refusals.invalid(
                        "Invalid submission", "The file " + ErrorText.quoted(field.getKey()) + " must be a string.");
            }
            files.put(field.getKey(), field.getValue().textValue());
        }
        if (!json.isObject() || files.isEmpty()) {
            throw Refusals.invalid(
                    "Invalid submission",
                    "'files' must be an object with file names as keys and source code as values.");
        }
        return files;
    }

    /// An exception's message, formatted as a sentence.
    static String sentence(RuntimeException e) {
        String message = String.valueOf(e.getMessage());
        return HumanFormat.capitalize(message) + (message.endsWith(".") ? "" : ".");
    }
}
