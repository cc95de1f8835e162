package onsite.systemdesign.drawing;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import onsite.simulation.design.ComponentKind;
import onsite.simulation.design.Product;
import onsite.systemdesign.ComponentServiceTimes;
import onsite.systemdesign.MetricFormat;

/// The kind and the product of a part, which the whiteboard picks from the name that somebody types.
public record PartType(ComponentKind kind, Optional<Product> product) {
    private static final List<Term> TERMS = List.of(
            new Term(ComponentKind.BALANCER, "lb|(load ?)?balancer|proxy|ingress"),
            new Term(ComponentKind.SERVICE, "service|svc|handler|api|server|gateway|app|backend|limiter"),
            new Term(ComponentKind.SOCKETS, "(ws|sse|(web ?)?sockets?)( gateway| server| service)?"),
            new Term(
                    ComponentKind.WORKER,
                    "worker|consumer|processor|transcoder|encoder|indexer|crawler|fetcher|relay|aggregator|sender|fan ?out|cdc"),
            new Term(ComponentKind.QUEUE, "queue|mq|dlq|topic|stream|broker|bus|pub ?sub|event log"),
            new Term(ComponentKind.CACHE, "cache( server| db| database| store)?"),
            new Term(ComponentKind.MEMORY, "(local|in process) cache"),
            new Term(ComponentKind.CDN, "cdn|edge cache"),
            new Term(
                    ComponentKind.DATABASE,
                    "(db|database|sql)( server)?|(data)?store|nosql|kv|table|(?<=read )replica|^replica|warehouse"),
            new Term(ComponentKind.INDEX, "index|search( engine)?"),
            new Term(ComponentKind.MODEL, "(model|inference)( server)?|llm"),
            new Term(ComponentKind.STORAGE, "storage|bucket|blob|files|(object|blob|file) ?store|data lake"),
            new Term(
                    ComponentKind.EXTERNAL,
                    "(external|third party|3rd party).*|psp|bank|provider|card network|payment gateway"),
            new Term(
                    ComponentKind.SCHEDULER,
                    "cron( ?job)?|scheduler|timer|(scheduled|batch|reconciliation) job|(nightly|daily|hourly) .*job"),
            new Term(
                    ComponentKind.OTHER,
                    "monitoring|logging|tracing|alerting|observability|dns|service (discovery|registry)|browser|mobile app|^clients?$|^user$"));

    /// The kinds that are often named after a product that they only use, as in `Kafka consumer`.
    private static final Set<ComponentKind> ROLES =
            Set.of(ComponentKind.WORKER, ComponentKind.SCHEDULER, ComponentKind.QUEUE);

    private record Term(ComponentKind kind, Pattern words) {
        Term(ComponentKind kind, String words) {
            this(kind, Pattern.compile("\\b(?:" + words + ")s?\\b"));
        }
    }

    private record Mention(ComponentKind kind, MatchResult at) {}

    public static PartType of(ComponentKind kind) {
        return new PartType(kind, Optional.empty());
    }

    public static PartType of(Product product) {
        return new PartType(product.kind(), Optional.of(product));
    }

    /// Empty if the name has neither a product nor a word for a kind. It tolerates a typo, and missing spaces.
    public static Optional<PartType> guess(String typed) {
        String name = PartNameSpelling.corrected(typed, word -> lastKindIn(word).isPresent());
        String head = name.replaceAll("(?i)\\(.*| (for|of|with) .*", "");
        Optional<ComponentKind> kind = lastKindIn(head).or(() -> lastKindIn(name));
        Optional<PartType> product = Product.in(name).map(PartType::of);
        if (product.isEmpty()) {
            return kind.map(PartType::of);
        }
        boolean isOwnService = head.strip().matches("(?i).* (service|svc|handler)");
        return kind.filter(it -> isOwnService || ROLES.contains(it))
                .map(product.get()::as)
                .or(() -> product);
    }

    /// The last noun says what something is: a search service is a service.
    private static Optional<ComponentKind> lastKindIn(String name) {
        String words = name.replaceAll("(?<=[a-z])(?=[A-Z])|[-_/]", " ")
                .toLowerCase(Locale.ROOT)
                .strip();
        return TERMS.stream()
                .flatMap(term -> term.words().matcher(words).results().map(at -> new Mention(term.kind(), at)))
                .max(Comparator.<Mention>comparingInt(it -> it.at().end())
                        .thenComparingInt(it -> it.at().group().length()))
                .map(Mention::kind);
    }

    /// Changes the kind, and drops a product of another kind.
    public PartType as(ComponentKind other) {
        return new PartType(other, product.filter(it -> it.kind() == other));
    }

    public boolean isCache() {
        return ComponentServiceTimes.isCache(kind);
    }

    public boolean canBeSharded() {
        return kind == ComponentKind.DATABASE || kind == ComponentKind.CACHE || kind == ComponentKind.INDEX;
    }

    /// Whether it runs on machines that somebody pays for.
    public boolean hasCapacity() {
        return switch (kind) {
            case MEMORY, POOL, EXTERNAL, SCHEDULER, OTHER -> false;
            default -> true;
        };
    }

    public static String label(ComponentKind kind) {
        return switch (kind) {
            case BALANCER -> "Load balancer";
            case SOCKETS -> "WebSocket gateway";
            case WORKER -> "Workers";
            case MEMORY -> "In-process cache";
            case INDEX -> "Search index";
            case MODEL -> "Model server";
            case STORAGE -> "Object storage";
            case EXTERNAL -> "External service";
            case SCHEDULER -> "Scheduled job";
            default -> MetricFormat.label(kind.id());
        };
    }
}
