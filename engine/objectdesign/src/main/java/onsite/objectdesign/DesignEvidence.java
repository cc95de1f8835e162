package onsite.objectdesign;

import java.util.List;
import onsite.exercise.Evidence;

/// The design review's comments on a submission.
public record DesignEvidence(List<DesignReviewComment> comments) implements Evidence {
    public DesignEvidence {
        comments = List.copyOf(comments);
    }
}
