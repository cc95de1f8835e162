package onsite.codebase.assisted.round;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import onsite.codebase.assisted.AssistedExercise;
import onsite.codebase.assisted.AssistedExercise.Code;
import onsite.codebase.assisted.ProposedEdit;
import onsite.exercise.Submission;

/// Parses a language model's search-and-replace blocks into a proposal.
public final class LlmProposalParser {
    private static final Pattern BLOCK = Pattern.compile(
            "(?m)^(?:```\\w*\\n)?\\W{0,4}(?:FILE\\W{1,6})?(\\w+\\.\\w+)\\W{0,4}\\n(?:```\\w*\\n)?<{5,9} ?SEARCH *\\n"
                    + "((?s:.*?))^={5,9} *\\n((?s:.*?))^>{5,9} ?REPLACE *$(?:\\n```$)?");

    /// The file names that the browser editor accepts, which are fewer than a folder does.
    private static final Pattern EDITABLE = Pattern.compile(Submission.EDITOR_FILE_NAME);

    private LlmProposalParser() {}

    /// Empty if the reply changes nothing that the candidate may change.
    public static Optional<ProposedEdit> proposal(AssistedExercise exercise, String reply) {
        String text = reply.replace("\r\n", "\n");
        List<ProposedEdit.Replacement> edits = BLOCK.matcher(text)
                .results()
                .map(block -> new ProposedEdit.Replacement(
                        block.group(1), new Code(block.group(2)), List.of(), new Code(block.group(3))))
                .toList();
        if (edits.isEmpty() || !edits.stream().allMatch(edit -> isOwn(exercise, edit.file()))) {
            return Optional.empty();
        }
        List<String> files =
                edits.stream().map(ProposedEdit.Replacement::file).distinct().toList();
        return Optional.of(new ProposedEdit(
                "model",
                "model",
                1,
                "A change to " + String.join(", ", files),
                List.of(),
                BLOCK.matcher(text).replaceAll("").strip(),
                Optional.empty(),
                List.of(),
                Optional.empty(),
                edits));
    }

    private static boolean isOwn(AssistedExercise exercise, String name) {
        return EDITABLE.matcher(name).matches()
                && exercise.own(Map.of(name, "")).containsKey(name);
    }
}
