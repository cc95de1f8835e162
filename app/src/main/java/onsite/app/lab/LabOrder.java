package onsite.app.lab;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import onsite.exercise.Slug;
import onsite.labs.Lab;
import onsite.labs.LabCatalog;

/// The labs' chapters, and their recommended order.
final class LabOrder {
    /// @param theme of the related interview questions, used by plans and readiness
    /// @param labs from easiest to hardest
    record Chapter(String name, String theme, List<String> labs) {}

    static final List<Chapter> CHAPTERS = List.of(
            new Chapter(
                    "Distributed systems",
                    "distributed-systems",
                    List.of(
                            "unique-ids",
                            "like-counter",
                            "shared-rate-limiter",
                            "group-chat",
                            "only-one-writer",
                            "book-a-trip",
                            "whos-alive",
                            "growing-cache",
                            "two-banks",
                            "raft")),
            new Chapter("Storage", "storage", List.of("power-failure", "transactions", "lsm-tree", "b-tree")),
            new Chapter("Messaging", "queues", List.of("ship-once", "delayed-jobs", "small-kafka")),
            new Chapter("Caching", "caching", List.of("old-price", "write-later")));

    private static final List<String> SLUGS =
            CHAPTERS.stream().flatMap(chapter -> chapter.labs().stream()).toList();

    private LabOrder() {}

    /// Sorts labs; unlisted ones come last.
    static List<Lab> of(LabCatalog labs) {
        return labs.labs().values().stream()
                .sorted(Comparator.comparingInt(lab -> place(lab.slug())))
                .toList();
    }

    static int place(Slug lab) {
        int place = SLUGS.indexOf(lab.text());
        return place < 0 ? SLUGS.size() : place;
    }

    /// Unlisted labs belong to the first chapter.
    static Chapter chapter(Slug lab) {
        return CHAPTERS.stream()
                .filter(chapter -> chapter.labs().contains(lab.text()))
                .findFirst()
                .orElse(CHAPTERS.getFirst());
    }

    /// The labs that follow this one, and then those before it.
    ///
    /// @param all in order
    static <T> Stream<T> after(T lab, List<T> all) {
        int place = all.indexOf(lab);
        return Stream.concat(all.stream().skip(place + 1L), all.stream().limit(Math.max(0, place)));
    }
}
