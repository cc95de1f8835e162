package onsite.objectdesign;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import onsite.exercise.Judgement;
import onsite.exercise.Language;
import onsite.exercise.Verdict;
import onsite.objectdesign.review.DesignFlaw;
import onsite.objectdesign.review.DesignReview;
import onsite.objectdesign.review.UnreadableCodeException;
import onsite.runner.ExecutionSlot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Adds the design review to a judgement whose verdict has been announced. It never affects the verdict, even if it
/// fails.
record SubmissionReviewer(ExecutionSlot slot, DesignStage stage, SubmittedDesign submitted) {
    private static final Logger log = LoggerFactory.getLogger(SubmissionReviewer.class);

    /// A review takes milliseconds, and the first one a second.
    private static final int PATIENCE_SECONDS = 10;

    Judgement review(Judgement judgement) throws InterruptedException {
        SortedMap<String, String> files = submitted.own();
        try {
            List<DesignReviewComment> comments = flaws(files, judgement.verdict()).stream()
                    .map(flaw -> DesignReviewComment.about(flaw, files))
                    .toList();
            return comments.isEmpty() ? judgement : judgement.withEvidence(new DesignEvidence(comments));
        } catch (UnreadableCodeException e) {
            return skipped(judgement, String.valueOf(e.getMessage()));
        } catch (TimeoutException _) {
            return skipped(judgement, "the review took more than " + PATIENCE_SECONDS + " seconds");
        } catch (IOException | ExecutionException | RuntimeException e) {
            if (e.getCause() instanceof UnreadableCodeException cause) {
                return skipped(judgement, String.valueOf(cause.getMessage()));
            }
            log.error("a design can't be reviewed", e);
            return skipped(judgement, "the review failed on this computer");
        }
    }

    private List<DesignFlaw> flaws(SortedMap<String, String> files, Verdict verdict)
            throws UnreadableCodeException, IOException, InterruptedException, ExecutionException, TimeoutException {
        if (files.isEmpty()) {
            return List.of();
        }
        if (stage.language() != Language.JAVA) {
            return DesignReview.inSandbox(slot, stage.language(), files, stage.number());
        }
        var given = new TreeMap<>(stage.given());
        given.keySet().removeAll(files.keySet());
        // Code that doesn't fit may be for other requirements, so our solution says nothing about its size.
        Map<String, String> reference = verdict == Verdict.COMPILE_ERROR ? Map.of() : stage.reference();
        var review = new FutureTask<>(() -> DesignReview.ofJava(files, given, reference, stage.number()));
        Thread.ofVirtual().name("design-review").start(review);
        return review.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private static Judgement skipped(Judgement judgement, String cause) {
        String sentence = "Onsite didn't review your design, because " + cause + ".";
        return judgement.withEvidence(new DesignEvidence(List.of(), Optional.of(sentence)));
    }
}
