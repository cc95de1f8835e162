package onsite.app.platform.compat;

import java.util.ArrayList;
import java.util.List;
import onsite.exercise.Judgement;
import onsite.exercise.Judgement.CompilerMessage;
import onsite.exercise.Verdict;
import onsite.objectdesign.DesignEvidence;
import onsite.objectdesign.DesignReviewComment;

/// Review comments are compiler warnings: the principle, and then the advice on the next line.
final class ObjectDesignEncoding {
    private ObjectDesignEncoding() {}

    static Judgement encode(Judgement judgement, DesignEvidence evidence) {
        var messages = new ArrayList<>(judgement.diagnostics());
        for (DesignReviewComment comment : evidence.comments()) {
            String text = comment.principle() + "\n" + comment.advice();
            messages.add(new CompilerMessage(comment.file(), comment.line(), 0, false, text));
        }
        return judgement.withDiagnostics(messages);
    }

    static Judgement decode(Judgement judgement) {
        if (judgement.verdict() == Verdict.COMPILE_ERROR
                || judgement.diagnostics().isEmpty()) {
            return judgement;
        }
        List<DesignReviewComment> comments = judgement.diagnostics().stream()
                .map(ObjectDesignEncoding::comment)
                .toList();
        return judgement.withDiagnostics(List.of()).withEvidence(new DesignEvidence(comments));
    }

    private static DesignReviewComment comment(CompilerMessage warning) {
        List<String> lines = List.of(warning.message().split("\n", 2));
        return new DesignReviewComment(warning.file(), warning.line(), lines.getFirst(), lines.getLast());
    }
}
