package onsite.labs.rules.oldprice;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import onsite.labs.rules.toolkit.ConsistencyChecks;
import onsite.labs.rules.toolkit.FaultWindow;
import onsite.labs.world.CompletedRequest;
import onsite.labs.world.Fault.Kind;
import onsite.labs.world.JsonValues;
import onsite.labs.world.RuleViolation;
import onsite.labs.world.SimulatedRun;

/// Checks a run of [CacheInvalidationRules] for stale prices, missing responses and unnecessary database load.
final class PriceChecker {
    /// In stage 3, the old price may be read for this many milliseconds after an unconfirmed change.
    static final int STALE_MAX = 10_000;

    private static final int SECOND = 1_000;

    /// Before stage 3, cache misses within this many milliseconds may all query the database.
    private static final int TOGETHER = 200;

    private static final int AFTER_CHANGE = 200;
    private static final int AFTER_TROUBLE = 3_000;

    private final SimulatedRun run;
    private final int stage;
    private final PriceDatabase database;
    private final List<FaultWindow> disruptions;
    private final List<CompletedRequest> changes;

    PriceChecker(SimulatedRun run, int stage) {
        this.run = run;
        this.stage = stage;
        this.database = run.service(PriceDatabase.NAME, PriceDatabase.class);
        this.disruptions = FaultWindow.all(run);
        this.changes = run.answers(CacheInvalidationRules.CHANGE);
    }

    Optional<RuleViolation> firstMistake() {
        return RuleViolation.earliest(Stream.of(
                        database.products().stream().map(this::strayUpdate),
                        run.answers().stream().map(this::wrong),
                        Stream.of(repeatedSelect()))
                .flatMap(some -> some));
    }

    private static String product(CompletedRequest answer) {
        return answer.argument(0);
    }

    private static String price(CompletedRequest change) {
        return String.valueOf(change.request().arguments().getLast());
    }

    private List<String> prices(String product, int until) {
        return database.versions(product).stream()
                .filter(it -> it.at() <= until)
                .map(PriceDatabase.Version::price)
                .toList();
    }

    /// Finds a database update that's repeated, or that nobody requested. No two changes in a story have the same
    /// price.
    private Optional<RuleViolation> strayUpdate(String product) {
        List<PriceDatabase.Version> all = database.versions(product);
        var seen = new HashSet<String>();
        for (PriceDatabase.Version version : all.subList(1, all.size())) {
            boolean asked = changes.stream()
                    .anyMatch(it -> product(it).equals(product) && price(it).equals(version.price()));
            if (!asked || !seen.add(version.price())) {
                String how = asked ? " a second time" : ", which nobody asked for";
                String price = JsonValues.text(version.price());
                return RuleViolation.at(version.at())
                        .because("The database sets %s to %s%s.", JsonValues.text(product), price, how);
            }
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> wrong(CompletedRequest answer) {
        if (answer.is(PriceCache.RESTART)) {
            return Optional.empty();
        }
        if (!answer.isOk()) {
            return unanswered(answer);
        }
        if (answer.is(CacheInvalidationRules.PRICE)) {
            return wrongPrice(answer);
        }
        if (prices(product(answer), answer.end()).contains(price(answer))) {
            return Optional.empty();
        }
        return RuleViolation.in(answer)
                .because(
                        "%s confirms the price %s, but the database doesn't have it.",
                        answer.server(), JsonValues.text(price(answer)));
    }

    /// Checks availability. A single crash of another server doesn't excuse a missing response.
    private Optional<RuleViolation> unanswered(CompletedRequest answer) {
        boolean excused = disruptions.stream()
                .filter(it -> !it.is(Kind.CRASH) || it.fault().server().equals(answer.server()))
                .anyMatch(it -> it.touches(answer.start() - 1, answer.end()));
        long crashes = run.faults().stream()
                .filter(it -> it.kind() == Kind.CRASH)
                .filter(it -> it.at() >= answer.start() - AFTER_TROUBLE && it.at() <= answer.end())
                .count();
        if (excused || crashes > 1) {
            return Optional.empty();
        }
        return RuleViolation.in(answer)
                .because(
                        "%s is up and no message is late, but it %s client %d.",
                        answer.server(), ConsistencyChecks.failure(answer), answer.client());
    }

    private Optional<RuleViolation> wrongPrice(CompletedRequest read) {
        String product = product(read);
        List<String> prices = prices(product, read.end());
        int version = read.result() instanceof String price ? prices.lastIndexOf(price) : -1;
        String returns = "%s returns %s for %s".formatted(read.server(), read.resultText(), product);
        if (version < 0) {
            return RuleViolation.in(read).because(returns + ", but the database hasn't had that price.");
        }
        for (CompletedRequest change : changes.reversed()) {
            if (change.isOk()
                    && change.before(read)
                    && product(change).equals(product)
                    && prices.indexOf(price(change)) > version) {
                return RuleViolation.in(change, read)
                        .because("%s after the change to %s was confirmed.", returns, JsonValues.text(price(change)));
            }
        }
        if (stage == 3
                && version + 1 < prices.size()
                && database.versions(product).get(version + 1).at() + STALE_MAX < read.start()) {
            return RuleViolation.in(read).because(returns + ", which the database replaced over 10 seconds ago.");
        }
        return Optional.empty();
    }

    private Optional<RuleViolation> repeatedSelect() {
        List<PriceDatabase.Select> selects = database.selects();
        for (int i = 0; i < selects.size(); i++) {
            PriceDatabase.Select second = selects.get(i);
            for (PriceDatabase.Select first : selects.subList(0, i).reversed()) {
                int gap = second.at() - first.at();
                if (gap >= SECOND) {
                    break;
                }
                if (first.product().equals(second.product())
                        && (stage == 3 || gap >= TOGETHER)
                        && isCalm(first.product(), first.at(), second.at())) {
                    return RuleViolation.at(second.at())
                            .because(
                                    "The database is asked for %s twice within %d ms, although nothing has changed.",
                                    JsonValues.text(first.product()), Math.max(1, gap));
                }
            }
        }
        return Optional.empty();
    }

    private boolean isCalm(String product, int from, int to) {
        List<CompletedRequest> invalidations = run.answers(it -> it.is(PriceCache.RESTART)
                || (it.is(CacheInvalidationRules.CHANGE) && product(it).equals(product)));
        return disruptions.stream().noneMatch(it -> it.touches(from - AFTER_TROUBLE, to))
                && invalidations.stream().noneMatch(it -> it.start() <= to && it.end() + AFTER_CHANGE >= from);
    }
}
