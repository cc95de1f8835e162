import static java.time.ZoneOffset.UTC;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import onsite.play.Acts;

/// The setup lists the title of each copy, such as `Dune Dune Jaws`.
final class Play extends Acts {
    private static final Map<String, Kind> KINDS = new TreeMap<>();

    static {
        Map<String, List<String>> titles =
                Map.of(
                        "BOOK", List.of("Dune", "Emma", "Ulysses"),
                        "FILM", List.of("Jaws", "Alien"),
                        "AUDIOBOOK", List.of("Circe", "Holes", "Matilda", "Walden"));
        for (Kind kind : Kind.values()) {
            titles.get(kind.name()).forEach(title -> KINDS.put(title, kind));
        }
    }

    private static final List<String> TITLES = List.copyOf(KINDS.keySet());
    private static final List<String> MEMBERS = List.of("Ann", "Ben", "Cleo");

    private record Claim(String member, String title) {}

    private final List<String> copies;
    private final Library library;
    private final Set<Claim> borrowed = new HashSet<>();
    private final Set<Claim> held = new HashSet<>();

    Play(String setup) {
        copies = List.of(setup.split(" "));
        library =
                new PublicLibrary(
                        new ArrayList<>(copies.stream().map(it -> item(kind(it), it)).toList()));
    }

    static String setup(Random random) {
        return random.ints(random.nextInt(5) + 1L, 0, TITLES.size())
                .mapToObj(TITLES::get)
                .collect(Collectors.joining(" "));
    }

    private static String kind(String title) {
        if (!KINDS.containsKey(title)) {
            throw new Impossible("no title " + title);
        }
        return KINDS.get(title).name().toLowerCase();
    }

    private Item item(String kind, String title) {
        if (!kind(title).equals(kind) || !copies.contains(title)) {
            throw new Impossible("the library has no " + kind + " " + title);
        }
        return new Item(title, KINDS.get(title));
    }

    private LocalDate today() {
        return LocalDate.ofInstant(now(), UTC);
    }

    @Override
    protected String next(Random random) {
        String member = MEMBERS.get(random.nextInt(MEMBERS.size()));
        String title = copies.get(random.nextInt(copies.size()));
        String item = " the " + kind(title) + " " + title;
        var wanted = new Claim(member, title);
        if (!borrowed.contains(wanted) && !held.contains(wanted) && random.nextInt(3) > 0) {
            return someDay(random, 5, member + " places a hold on" + item);
        }
        return borrowed.contains(wanted)
                ? someDay(random, 30, member + " returns" + item + " and pays 0")
                : someDay(random, 5, member + " borrows" + item);
    }

    @Says("(\\w+) (?<outcome>borrows|can't borrow) the (\\w+) (\\w+)")
    String borrow(String member, String kind, String title) {
        if (borrowed.contains(new Claim(member, title))) {
            throw new Impossible(member + " already has it");
        }
        boolean lent = library.borrow(member, item(kind, title), today());
        if (lent) {
            borrowed.add(new Claim(member, title));
            held.remove(new Claim(member, title));
        }
        return lent ? "borrows" : "can't borrow";
    }

    @Says("(\\w+) returns the (\\w+) (\\w+) and (?<outcome>pays \\d+)")
    String pay(String member, String kind, String title) {
        return "pays " + giveBack(member, kind, title);
    }

    @Says("(\\w+) returns the (\\w+) (\\w+)")
    long giveBack(String member, String kind, String title) {
        if (!borrowed.remove(new Claim(member, title))) {
            throw new Impossible(member + " doesn't have it");
        }
        return library.giveBack(member, item(kind, title), today());
    }

    @Says("(\\w+) (?<outcome>places|can't place) a hold on the (\\w+) (\\w+)")
    String hold(String member, String kind, String title) {
        var wanted = new Claim(member, title);
        if (borrowed.contains(wanted) || held.contains(wanted)) {
            throw new Impossible(member + " already has it or waits for it");
        }
        boolean waits = library.hold(member, item(kind, title));
        if (waits) {
            held.add(wanted);
        }
        return waits ? "places" : "can't place";
    }
}
