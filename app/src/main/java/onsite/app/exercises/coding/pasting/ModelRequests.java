package onsite.app.exercises.coding.pasting;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import onsite.app.platform.registry.PastedProblem.Step;
import onsite.app.platform.registry.PastedProblem.Work;
import onsite.catalog.PastedPackage;
import onsite.exercise.Language;
import onsite.exercise.Problem;
import onsite.exercise.Slug;
import onsite.runner.language.StarterCode;

/// The requests to a model. Each stands alone, so any chat can answer it.
final class ModelRequests {
    static final String DECLINED = "NO TASK:";

    private ModelRequests() {}

    /// @param work in [Step#WRITE] or [Step#SOLVE]
    static String of(Slug slug, Work work) {
        Optional<Problem> problem = work.draft().read(slug).problem();
        return work.step() == Step.SOLVE && problem.isPresent() ? solve(problem.get(), work) : write(work);
    }

    private static String write(Work work) {
        PastedPackage draft = work.draft();
        var request = new StringBuilder(instructions("write.md"));
        request.append("\n## The question\n\n````\n").append(draft.question()).append("\n````\n\n");
        if (!work.wishes().isEmpty()) {
            request.append("## The candidate's corrections\n\nThey overrule your own choices.\n\n");
            work.wishes().forEach(wish -> request.append("- ").append(wish).append("\n"));
            request.append("\n");
        }
        if (!draft.files().isEmpty()) {
            request.append("## Your files so far\n\n").append(files(draft, PastedPackage.AUTHORED));
        }
        if (!work.feedback().isEmpty()) {
            request.append("## What to fix\n\n").append(work.feedback());
            request.append("\n\nReply with only the files that have to change, each in full.\n");
        }
        return request.toString();
    }

    /// Has neither the question, nor the tests, nor the reference.
    private static String solve(Problem problem, Work work) {
        String request = instructions("solve.md") + "\n## The statement\n\n````\n"
                + problem.statement().strip() + "\n````\n\n## The starter code\n\n````java\n"
                + StarterCode.of(problem, Language.JAVA).strip() + "\n````\n";
        if (work.feedback().isEmpty()) {
            return request;
        }
        return request + "\n## Your files so far\n\n" + files(work.draft(), PastedPackage.SOLVED) + "## What to fix\n\n"
                + work.feedback() + "\n\nReply with only the files that have to change, each in full.\n";
    }

    static String files(PastedPackage draft, List<String> names) {
        return names.stream()
                .filter(draft.files()::containsKey)
                .map(name -> ReplyFiles.write(name, draft.file(name)))
                .collect(Collectors.joining());
    }

    static String instructions(String name) {
        try (InputStream in = ModelRequests.class.getResourceAsStream("/onsite/pasting/" + name)) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
