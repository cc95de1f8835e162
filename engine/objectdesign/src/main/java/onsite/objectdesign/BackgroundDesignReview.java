package onsite.objectdesign;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import onsite.objectdesign.review.DesignFlaw;
import onsite.objectdesign.review.DesignReview;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A design review that runs in the background while the judge runs the scenarios. It never affects the verdict, even
/// if it fails.
record BackgroundDesignReview(FutureTask<List<DesignFlaw>> review) {
    private static final Logger log = LoggerFactory.getLogger(BackgroundDesignReview.class);

    /// A review takes milliseconds, and the first one a second.
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    static BackgroundDesignReview start(Map<String, String> files, DesignStage stage) {
        if (!stage.isReviewed()) {
            var none = new FutureTask<List<DesignFlaw>>(List::of);
            none.run();
            return new BackgroundDesignReview(none);
        }
        var review = new FutureTask<>(() -> DesignReview.of(files, stage.given(), stage.reference()));
        Thread.ofVirtual().name("design-review").start(review);
        return new BackgroundDesignReview(review);
    }

    boolean isDone() {
        return review.isDone();
    }

    /// Waits for the findings. Returns none if the review failed or timed out.
    List<DesignFlaw> findings() throws InterruptedException {
        try {
            return review.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            log.warn("a design review took more than {} s", PATIENCE.toSeconds());
        } catch (ExecutionException e) {
            log.error("a design can't be reviewed", e.getCause());
        }
        return List.of();
    }
}
