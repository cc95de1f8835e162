package onsite.incident.drill;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// An alerting rule: it pages when at least `percent` of a journey's requests in the last `seconds` failed or were
/// slow.
public record AlertRule(UserJourney of, int percent, int seconds) {
    /// A single bad request never pages.
    private static final int BAD_MIN = 2;

    /// One firing of the alert.
    ///
    /// @param at the second of the shift
    /// @param over the second when the bad share fell below half the threshold; empty while it's still firing
    public record Page(int at, String sentence, Optional<Integer> over) {}

    /// @param end the end of the window, exclusive
    public boolean holds(List<PerSecondTraffic> shift, int end) {
        RequestStats window = window(shift, end);
        return window.bad() >= BAD_MIN && window.bad() * 100 >= window.all() * percent;
    }

    private RequestStats window(List<PerSecondTraffic> shift, int end) {
        return PerSecondTraffic.sum(shift, of, end - seconds, end);
    }

    /// Returns every firing. The alert fires again only after it has resolved, and a lack of traffic doesn't
    /// resolve it.
    public List<Page> pages(List<PerSecondTraffic> shift) {
        var pages = new ArrayList<Page>();
        for (int end = 1; end <= shift.size(); end++) {
            RequestStats window = window(shift, end);
            if (pages.isEmpty() || pages.getLast().over().isPresent()) {
                if (holds(shift, end)) {
                    pages.add(new Page(end, sentence(window), Optional.empty()));
                }
            } else if (window.bad() * 200 < window.all() * percent) {
                Page page = pages.removeLast();
                pages.add(new Page(page.at(), page.sentence(), Optional.of(end)));
            }
        }
        return pages;
    }

    private String sentence(RequestStats window) {
        int share = window.badPercent();
        String bad = window.slow() == 0
                ? "failed"
                : window.failed() == 0 ? "took over 2 seconds" : "failed or took over 2 seconds";
        return switch (of) {
            case BROWSE, BUY -> "In the last %d seconds, %d%% of %s %s.".formatted(seconds, share, of.plural(), bad);
            case CHECK -> "The shop is down: %d%% of the monitor's checks %s.".formatted(share, bad);
            case CONFIRMATION -> "Support: %d customers have paid, but got no confirmation.".formatted(window.bad());
            case STATEMENT -> "Support: %d customers say that we charged them too much.".formatted(window.bad());
        };
    }
}
