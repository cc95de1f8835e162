import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

public final class PublicLibrary implements Library {
    private sealed interface Copy {
        record OnShelf() implements Copy {}

        record Lent(String member, LocalDate since) implements Copy {}

        record Kept(String member) implements Copy {}
    }

    private final Map<Item, List<Copy>> copies = new HashMap<>();
    private final Map<Item, Deque<String>> queues = new HashMap<>();

    public PublicLibrary(List<Item> items) {
        items.forEach(
                item -> copies.computeIfAbsent(item, k -> new ArrayList<>()).add(new Copy.OnShelf()));
    }

    @Override
    public boolean borrow(String member, Item item, LocalDate today) {
        if (lentTo(member, item.kind()) >= limit(item.kind())) {
            return false;
        }
        var all = copies.getOrDefault(item, new ArrayList<>());
        int index = all.indexOf(new Copy.Kept(member));
        if (index < 0) {
            index = all.indexOf(new Copy.OnShelf());
        }
        if (index < 0) {
            return false;
        }
        all.set(index, new Copy.Lent(member, today));
        return true;
    }

    @Override
    public long giveBack(String member, Item item, LocalDate today) {
        var all = copies.get(item);
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i) instanceof Copy.Lent(var who, var since) && who.equals(member)) {
                var next = queues.getOrDefault(item, new ArrayDeque<>()).poll();
                all.set(i, next == null ? new Copy.OnShelf() : new Copy.Kept(next));
                long late = ChronoUnit.DAYS.between(since, today) - days(item.kind());
                return late > 0 ? late * dailyFee(item.kind()) : 0;
            }
        }
        throw new IllegalStateException(member + " doesn't have " + item);
    }

    @Override
    public boolean hold(String member, Item item) {
        if (copies.get(item).contains(new Copy.OnShelf())) {
            return false;
        }
        queues.computeIfAbsent(item, k -> new ArrayDeque<>()).add(member);
        return true;
    }

    private long lentTo(String member, Kind kind) {
        return copies.entrySet().stream()
                .filter(e -> e.getKey().kind() == kind)
                .flatMap(e -> e.getValue().stream())
                .filter(
                        copy ->
                                switch (copy) {
                                    case Copy.Lent lent -> Objects.equals(lent.member(), member);
                                    case Copy.OnShelf shelf -> false;
                                    case Copy.Kept kept -> false;
                                })
                .count();
    }

    private static int limit(Kind kind) {
        return switch (kind) {
            case BOOK -> 2;
            case FILM -> 1;
            case AUDIOBOOK -> 3;
        };
    }

    private static int days(Kind kind) {
        return switch (kind) {
            case BOOK -> 21;
            case FILM -> 7;
            case AUDIOBOOK -> 14;
        };
    }

    private static long dailyFee(Kind kind) {
        return switch (kind) {
            case BOOK -> 25;
            case FILM -> 100;
            case AUDIOBOOK -> 50;
        };
    }
}
