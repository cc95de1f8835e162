package onsite.app.exercises.systems;

import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import onsite.app.platform.context.AppContext;
import onsite.app.platform.text.RefusalException;
import onsite.app.platform.text.Refusals;
import onsite.app.platform.web.PageLayout.Section;
import onsite.app.platform.web.RouteAccess;
import onsite.app.platform.web.Routes;
import onsite.systems.distributedcache.patterns.CachePattern;
import onsite.systems.distributedcache.patterns.PatternCheck;
import onsite.systems.distributedcache.patterns.PatternResult;
import onsite.systems.run.RunningSystem;
import onsite.systems.run.SystemGuide;

/// The exercises on caching patterns. They are checked against the running cache.
public record CachePatternPages(AppContext app, LiveSystemRegistry systems) implements Routes {
    private static final String PATTERNS = "/systems/" + CachePattern.SYSTEM + "/patterns/";
    private static final int CODE_LENGTH_MAX = 20_000;

    /// @param code what's in the editor
    /// @param result empty until it's checked
    public record View(
            CachePattern pattern, String code, Optional<PatternResult> result, Optional<CachePattern> next) {}

    public static String address(CachePattern pattern) {
        return PATTERNS + pattern.slug();
    }

    @Override
    public void addTo(RoutesConfig routes) {
        routes.get(PATTERNS + "{pattern}", this::open);
        routes.post(PATTERNS + "{pattern}", this::submit, RouteAccess.OWN_COMPUTER);
    }

    private void open(Context context) {
        CachePattern pattern = pattern(context);
        show(context, pattern, pattern.starter(), Optional.empty());
    }

    private void submit(Context context) throws IOException, InterruptedException {
        CachePattern pattern = pattern(context);
        String code = Objects.requireNonNullElse(context.formParam("code"), "");
        show(context, pattern, code, Optional.of(check(pattern, code)));
    }

    private void show(Context context, CachePattern pattern, String code, Optional<PatternResult> result) {
        List<CachePattern> all = CachePattern.all();
        var next = all.stream().skip(all.indexOf(pattern) + 1L).findFirst();
        var view = new View(pattern, code, result, next);
        app.show(context, "exercises/systems/pattern", pattern.name(), Section.PRACTICE, view);
    }

    /// Starts the cache if it isn't running, without load.
    private PatternResult check(CachePattern pattern, String code) throws IOException, InterruptedException {
        if (code.length() > CODE_LENGTH_MAX) {
            return PatternResult.notChecked("Keep your code under 20,000 characters.");
        }
        LiveSystem cache;
        try {
            cache = systems.startWithoutLoad(
                    SystemGuide.find(CachePattern.SYSTEM).orElseThrow());
        } catch (RefusalException e) {
            return PatternResult.notChecked(String.valueOf(e.getMessage()));
        } catch (RunningSystem.StartFailed e) {
            return PatternResult.notChecked(
                    "The cache didn't start. " + e.getMessage() + " Click “Check it” to try again.");
        }
        Optional<PatternResult> obstacle = obstacle(cache);
        if (obstacle.isPresent()) {
            return obstacle.get();
        }
        PatternResult result =
                PatternCheck.run(pattern, code, URI.create(cache.address()).getPort());
        return systems.current().equals(Optional.of(cache))
                ? obstacle(cache).orElse(result)
                : PatternResult.notChecked("The cache stopped during the check. Try again.");
    }

    /// A cache that evicts keys or is slow would make a right solution look wrong.
    private static Optional<PatternResult> obstacle(LiveSystem cache) {
        return cache.guide().faults().stream()
                .filter(cache::isBroken)
                .findFirst()
                .map(fault -> "Turn off “" + fault.name() + "” on the cache's page first.")
                .map(PatternResult::notChecked);
    }

    private static CachePattern pattern(Context context) {
        return CachePattern.find(context.pathParam("pattern"))
                .orElseThrow(
                        () -> Refusals.notFound("No such exercise", "The distributed cache's page lists them all."));
    }
}
